package kontor.testkit;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Reason;
import kontor.sdk.builtin.Payment.DisputeOutcome;
import kontor.sdk.builtin.PaymentDispute;
import kontor.sdk.builtin.Refund;
import kontor.virtual.VirtualStripe;
import org.jspecify.annotations.Nullable;

/** Plays customers and Stripe at one moment of a rehearsal. A {@code link} is the id of a {@link CheckoutLink}. */
public final class TestCustomers {
    private final Playthrough playthrough;
    private final VirtualStripe stripe;

    /** The session that each link has last led to, as if the browser's tab were still open. */
    private final Map<String, String> tabs = new HashMap<>();

    TestCustomers(Playthrough playthrough) {
        this.playthrough = playthrough;
        this.stripe = playthrough.outside().stripe();
    }

    /** Returns the world as it is now. */
    public Rehearsed world() {
        return new Rehearsed(playthrough);
    }

    /** Changes a customer's default payment method, as when a card expires. */
    public void setPaymentMethod(String customer, TestPaymentMethod method) {
        stripe.setDefault(customer, method.atStripe());
    }

    /** Opens a link, and returns whether it leads to a payment page. */
    public boolean open(String link) {
        var seen = advance(link, Reason.VISIT);
        if (seen.isOpen() && seen.progress().session() instanceof String session) {
            tabs.put(link, session);
            return true;
        }
        return false;
    }

    /**
     * Submits the page that the link last led to, however long ago, and returns whether Stripe has accepted it. The customer does not return, and
     * no webhook arrives.
     */
    public boolean submit(String link, TestPaymentMethod method) {
        return choose(link, method.atStripe());
    }

    private boolean choose(String link, VirtualStripe.@Nullable Method method) {
        var session = tabs.get(link);
        if (session == null) {
            return unpaid(link, "the customer has not opened its page");
        }
        if (method == null) {
            return unpaid(link, "the customer has no payment method");
        }
        return stripe.submit(session, method, playthrough.now())
                || unpaid(link, "Stripe has declined the payment method, or its page has ended");
    }

    private boolean unpaid(String link, String why) {
        playthrough.transcript().unpaid("nothing was paid through the link '" + link + "': " + why, playthrough.now());
        return false;
    }

    /** Tells the node to look at a link, as a webhook or a returning customer does. */
    public void report(String link) {
        advance(link, Reason.LOOK);
    }

    /** Opens a link, submits its page and returns from it. The result says whether Stripe has accepted the page. */
    public boolean pay(String link, TestPaymentMethod method) {
        return complete(link, method.atStripe());
    }

    private boolean complete(String link, VirtualStripe.@Nullable Method method) {
        if (!open(link)) {
            var status = world().entity($.CheckoutLink, link).status();
            return unpaid(
                    link,
                    "it leads to no payment page, and its status is "
                            + status.name().toLowerCase(Locale.ROOT));
        }
        var isAccepted = choose(link, method);
        if (isAccepted) {
            report(link);
        }
        return isAccepted;
    }

    /** Opens a link, chooses a bank transfer on its page and returns from it. The result says whether Stripe has accepted the page. */
    public boolean chooseTransfer(String link) {
        return complete(link, VirtualStripe.Method.TRANSFER);
    }

    /** Sends the money after {@link #chooseTransfer}. The link's next poll finds it, or {@link #report} does. */
    public void transfer(String link) {
        if (!stripe.receiveTransfer(link, playthrough.now())) {
            throw new AssertionError("the link '" + link + "' awaits no bank transfer; call chooseTransfer first");
        }
    }

    /**
     * Refunds a payment as staff do in Stripe's Dashboard. No webhook arrives: the node learns of it from {@code $.Payment.check}, when it next
     * needs the payment's balance, or within a day in a story that has {@link Rehearsal#withReconciliation}.
     */
    public void refundAtStripe(String payment, BigDecimal amount) {
        stripe.refundByStaff(intentOf(payment), amount, playthrough.now());
    }

    /** Lets the bank send the money of the {@code Refund} with this id back. The node learns of it as of {@link #refundAtStripe}. */
    public void failRefund(String refund) {
        stripe.failRefund(world().find($.Refund, refund)
                .map(Refund::reference)
                .orElseThrow(() -> new AssertionError("Stripe has made no refund '" + refund + "'")));
    }

    /** Opens an inquiry about a payment, and tells the node. A later {@link #dispute} turns it into a chargeback. */
    public void inquire(String payment, String reason) {
        stripe.dispute(intentOf(payment), reason, PaymentDispute.Stage.INQUIRY, playthrough.now());
        reportDispute(payment);
    }

    /**
     * Disputes all that is left of a payment. The node learns of it from {@link #reportDispute}, or within a day in a story that has
     * {@link Rehearsal#withReconciliation}.
     *
     * @param payment the id of the order, invoice or intent
     * @param reason Stripe's word, such as {@code fraudulent}
     */
    public void disputeUnreported(String payment, String reason) {
        stripe.dispute(intentOf(payment), reason, PaymentDispute.Stage.CHARGEBACK, playthrough.now());
    }

    /** Disputes a payment, and tells the node. See {@link #disputeUnreported}. */
    public void dispute(String payment, String reason) {
        disputeUnreported(payment, reason);
        reportDispute(payment);
    }

    /** Lets the bank decide the dispute of a payment. No webhook arrives. */
    public void closeDisputeUnreported(String payment, DisputeOutcome outcome) {
        stripe.closeDispute(intentOf(payment), outcome);
    }

    /** Lets the bank decide the dispute of a payment, and tells the node. */
    public void closeDispute(String payment, DisputeOutcome outcome) {
        closeDisputeUnreported(payment, outcome);
        reportDispute(payment);
    }

    /** Tells the node to read the dispute of a payment, as a webhook does. */
    public void reportDispute(String payment) {
        playthrough.when(
                $.PaymentDispute.check.name(), new PaymentDispute.Check(VirtualStripe.disputeId(intentOf(payment))));
    }

    private String intentOf(String payment) {
        var charges = world().charges();
        // An invoice that was collected again has several.
        return charges.reversed().stream()
                .filter(charge -> payment.equals(charge.purpose()) || payment.equals(charge.intent()))
                .map(TestCharge::intent)
                .findFirst()
                .orElseThrow(() ->
                        new AssertionError("Stripe has collected nothing for '" + payment + "'; it has " + charges));
    }

    private CheckoutLink advance(String link, Reason reason) {
        playthrough.when($.CheckoutLink.advance.name(), CheckoutLink.Advance.of(link, reason));
        return world().find($.CheckoutLink, link)
                .orElseThrow(() -> new AssertionError(
                        "there is no checkout link '" + link + "'; there are " + world().ids($.CheckoutLink.name())));
    }
}

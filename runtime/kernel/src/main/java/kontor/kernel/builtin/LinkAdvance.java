package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.db;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.send;

import java.time.Duration;
import java.util.Objects;
import kontor.kernel.port.StripeCheckout;
import kontor.sdk.KontorException;
import kontor.sdk.Retry;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Advance;
import kontor.sdk.builtin.CheckoutLink.Advanced;
import kontor.sdk.builtin.CheckoutLink.Presence;
import kontor.sdk.builtin.CheckoutLink.Purpose;
import kontor.sdk.builtin.CheckoutLink.Reason;
import kontor.sdk.builtin.CheckoutLink.Request;
import kontor.sdk.builtin.CheckoutLink.Status;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Makes one change to a checkout link. Whatever its reason, it books what Stripe shows before it decides, so a webhook, a poll and a
 * returning customer have the same effect. See docs/internals/checkout.md.
 */
final class LinkAdvance {
    /** A run that failed would lose its turn, and its retry would continue with a stale link. */
    static final Retry RETRY = new Retry(1_000_000, Duration.ofSeconds(1), Duration.ofMinutes(1));

    private final Advance step;
    private final LinkState link;
    private final LinkPayment money;
    private final LinkSessions sessions;
    private @Nullable String sessionUrl;
    private boolean mayCharge;

    private LinkAdvance(Advance step, CheckoutLink before) {
        this.step = step;
        link = new LinkState(before);
        money = new LinkPayment(link);
        sessions = new LinkSessions(link, money);
    }

    static Advanced advance(Advance step) {
        return ScopedValue.where(StripeCheckout.CUSTOMER_WAITS, customerWaits(step))
                .call(() -> read(step));
    }

    // Links for invoices and renewals come by the thousand.
    private static boolean customerWaits(Advance step) {
        return switch (step.reason()) {
            case VISIT, CANCEL, LOOK -> true;
            case REQUEST ->
                step.request() instanceof Request request
                        && (request.trySavedMethod() == null
                                ? request.purpose() != Purpose.INVOICE
                                : request.trySavedMethod() == Presence.PRESENT);
            case TRIED -> step.payment() instanceof Payment tried && tried.invoice() == null;
            case HOLD, CHARGED, POLL -> false;
        };
    }

    private static Advanced read(Advance step) {
        var terms = step.request() == null ? null : LinkTerms.of(step.request());
        var before = terms == null
                ? ExpiredLinks.get(step)
                : db.find($.CheckoutLink, step.id())
                        .or(() -> ExpiredLinks.rebuilt(step.id()))
                        .orElseGet(() -> terms.newLink());
        if (terms != null) {
            terms.requireOwner(before);
            terms.requireTime(before);
        }
        if (step.due() != null && !step.due().equals(before.progress().nextPoll())) {
            return new Advanced(before, null, false);
        }
        return new LinkAdvance(step, before).run(terms);
    }

    private Advanced run(@Nullable LinkTerms terms) {
        money.load();
        try {
            change(terms);
        } catch (KontorException refused) {
            // A missing key or address is retried until it is there, because a sender would keep a refusal for good.
            if (Code.fateOf(refused.code()) == Code.Fate.RETRIED) {
                throw refused;
            }
            // What was booked so far counts, and the polls go on.
            save();
            throw step.reason() == Reason.POLL ? notPolled(refused) : refused;
        }
        return new Advanced(save(), step.reason() == Reason.VISIT ? sessionUrl : null, mayCharge);
    }

    private KontorException notPolled(KontorException refused) {
        return new KontorException(
                Code.CHECKOUT_NOT_POLLED,
                "it is unknown whether the checkout link '" + link.id + "' was paid; the node will ask again: "
                        + refused);
    }

    private void change(@Nullable LinkTerms terms) {
        var reason = step.reason();
        if (reason == Reason.TRIED || reason == Reason.CHARGED) {
            money.charged(Objects.requireNonNull(step.payment()), reason == Reason.CHARGED);
        } else {
            sessions.look();
        }
        var isOwed = followInvoice();
        if (terms != null && isOwed) {
            renew(terms);
        }
        if (reason == Reason.CANCEL || !isOwed) {
            end(Status.CANCELLED);
        } else if (!now().isBefore(link.expires)) {
            end(Status.EXPIRED);
        }
        if (reason == Reason.HOLD && isOwed) {
            holdFor(Objects.requireNonNull(step.payment()));
        } else if (link.waitsForCustomer() && terms != null && chargesFirst(terms)) {
            hold();
        } else if (link.waitsForCustomer() && (terms != null || reason == Reason.TRIED || reason == Reason.VISIT)) {
            offer();
        }
        if (!link.waitsForCustomer()) {
            sessions.close();
        }
        if (link.instructions instanceof CheckoutLink.Instructions given
                && !given.url().isEmpty()) {
            sessionUrl = given.url();
        }
    }

    private void offer() {
        var isVisit = step.reason() == Reason.VISIT;
        // The payment shows why its charge has failed, also while Stripe cannot be reached.
        money.save();
        try {
            sessionUrl = sessions.offer();
        } catch (KontorException refused) {
            // Nobody will wait for the link of a refused request, and nobody can pay an amount that Stripe does not
            // take.
            if (link.session == null
                    && (!isVisit || String.valueOf(refused.getMessage()).contains("amount_too_"))) {
                link.ending = Status.FAILED;
            }
            throw refused;
        }
        link.visited = isVisit ? now() : link.visited;
    }

    private boolean chargesFirst(LinkTerms terms) {
        if (terms.payment() == null || terms.payment().amount().signum() > 0) {
            return terms.request().trySavedMethod() != null;
        }
        // A payment of nothing would succeed without the page that saves a payment method.
        return !link.savesOnly() || !BALANCES.applies() || Payers.canPay(link.account);
    }

    /** Asks for what is left of an invoice after its credit notes. Returns false if it is not owed. */
    private boolean followInvoice() {
        if (link.purpose != Purpose.INVOICE || (!link.isIdle() && link.instructions == null)) {
            return true;
        }
        var owed = db.find($.Invoice, link.id)
                .filter(invoice -> invoice.status() == Invoice.Status.OPEN)
                .filter(invoice -> invoice.credited() == null
                        || invoice.amountAfterCredits().signum() > 0)
                .filter(invoice -> EarlierPayments.paidTwin(invoice).isEmpty());
        owed.ifPresent(invoice -> askFor(PaymentProgress.wanted(invoice)));
        return owed.isPresent();
    }

    /** Changes the amount, unless money for the earlier one is on its way. Returns whether the payment is as wanted. */
    private boolean askFor(Payment wanted) {
        if (!isFor(wanted)) {
            sessions.close();
            if (link.isIdle()) {
                money.askFor(wanted);
            }
        }
        return isFor(wanted);
    }

    private boolean isFor(Payment wanted) {
        return Charging.isSameAmount(link.payment(), wanted)
                && link.payment().account().equalsIgnoreCase(wanted.account());
    }

    private void renew(LinkTerms terms) {
        if (link.purpose == Purpose.ORDER && !askFor(Objects.requireNonNull(terms.payment()))) {
            throw hasOtherTerms();
        }
        var page = terms.page(link.page);
        if (!page.equals(link.page)) {
            sessions.close();
        }
        if (link.hasMoney()) {
            return;
        }
        // The last request has its outcome, whether or not a webhook has brought it in time.
        conclude();
        if (link.status.isClosed() || terms.namesExpiry() || !now().isBefore(link.expires)) {
            link.expires = terms.expires();
        }
        // Whoever still has the used link must not be able to replace the new payment method.
        link.token = link.status == Status.SAVED ? null : link.token;
        link.currency = terms.currency();
        link.page = page;
        link.status = Status.OPEN;
        link.ending = null;
        link.abandoned = false;
    }

    private KontorException hasOtherTerms() {
        return LinkState.invalid(
                link.id,
                "is for " + Amounts.text(link.payment().amount(), link.currency) + " from " + link.account
                        + ", and is open or being paid; cancel it, or give another amount or customer an id of its own");
    }

    private void end(Status status) {
        sessions.close();
        sessions.lapse();
        if (link.ending == null) {
            link.ending = status;
        }
    }

    private void holdFor(Payment wanted) {
        if (link.purpose == Purpose.ORDER) {
            if (link.status.isClosed()) {
                askFor(wanted);
            }
            if (!isFor(wanted)) {
                throw hasOtherTerms();
            }
        }
        conclude();
        hold();
    }

    // The customer cannot pay while the sender charges.
    private void hold() {
        sessions.close();
        mayCharge = link.isIdle();
        if (mayCharge) {
            link.payment = PaymentOutcomes.with(link.payment(), Payment.Status.DUE, null, null, null);
            link.abandoned = false;
        }
    }

    private void conclude() {
        var wasClosed = link.status.isClosed();
        if (link.hasMoney() && !link.abandoned) {
            link.status = Status.PAID;
        } else if (wasClosed) {
            return;
        } else if (link.ending != null && (link.isIdle() || link.ending == Status.CANCELLED)) {
            link.status = link.ending;
            link.abandoned = true;
        } else {
            link.status = link.isIdle() || link.instructions != null ? Status.OPEN : Status.PROCESSING;
        }
        if (!wasClosed && link.status.isClosed()) {
            var closed = link.toLink();
            link.events.add(() -> send($.CheckoutLink.closed, closed));
        }
    }

    private CheckoutLink save() {
        conclude();
        if (step.reason() == Reason.POLL) {
            link.nextPoll = null;
        }
        // The outcome of the charge follows at once, and most payments then need no poll.
        if (!mayCharge) {
            LinkPolls.plan(link);
        }
        money.save();
        var saved = db.upsert($.CheckoutLink, link.toLink());
        for (var event : link.events) {
            event.run();
        }
        return saved;
    }
}

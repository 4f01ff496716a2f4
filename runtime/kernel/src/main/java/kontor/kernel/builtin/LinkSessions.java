package kontor.kernel.builtin;

import static kontor.sdk.Do.api;
import static kontor.sdk.Do.in;
import static kontor.sdk.Do.now;
import static kontor.sdk.Do.user;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Currency;
import java.util.Locale;
import java.util.Objects;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.port.StripeCheckout.Session;
import kontor.kernel.port.StripeCheckout.State;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.CheckoutLink.Status;
import kontor.sdk.builtin.Payment;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/** Compares a checkout link with its sessions at Stripe, and keeps at most one of them payable. */
final class LinkSessions {
    // A restored store may have lost the link under which a session began.
    private static final Duration LOST = Duration.ofDays(30);
    private static final Duration TIME_TO_TYPE = Duration.ofMinutes(10);

    /** A transfer, voucher or microdeposit takes up to ten days. */
    private static final Duration TIME_TO_FOLLOW_INSTRUCTIONS = Duration.ofDays(10);

    private static final Duration LATE_MONEY = Duration.ofDays(90);

    private final LinkState link;
    private final LinkPayment money;
    private @Nullable Session open;
    private boolean isListed;
    private boolean isProcessing;

    LinkSessions(LinkState link, LinkPayment money) {
        this.link = link;
        this.money = money;
    }

    private static <T> T stripe(String operation, Object request, Class<T> reply) {
        return Run.current().call("stripe", operation, request, reply);
    }

    /** Books whatever has happened at Stripe. */
    void look() {
        list();
        if (!link.awaitsBank
                && link.instructions == null
                && link.payment instanceof Payment pending
                && pending.status() == Payment.Status.DUE
                && pending.intent() instanceof String intent) {
            var standing = api.stripe.paymentStatus(intent);
            money.found(PaymentOutcomes.answered(
                    pending, intent, standing.status(), standing.error(), standing.declineCode()));
        }
    }

    private void list() {
        // A charge in flight may turn out to be one of these payments.
        if (isListed || link.customer == null || link.isCharging()) {
            return;
        }
        var query = new StripeCheckout.Query(link.id, link.customer, link.session, link.created.minus(LOST));
        var sessions = new ArrayList<>(stripe(StripeCheckout.LIST, query, StripeCheckout.Sessions.class)
                .items());
        sessions.sort(Comparator.comparing(Session::state));
        for (var session : sessions) {
            if (session.state() != State.OPEN) {
                ended(session);
            } else if (session.id().equals(link.session)) {
                open = session;
            } else {
                ended(stripe(StripeCheckout.EXPIRE, session.id(), Session.class));
            }
        }
        link.session = open == null ? null : open.id();
        link.awaitsBank = isProcessing;
        isListed = true;
    }

    private void ended(Session session) {
        var completion = session.completion();
        if (completion == null
                || link.booked.contains(completion.intent())
                || (completion.amount() == null ? !link.savesOnly() : link.payment == null)) {
            return;
        }
        if (session.state() == State.PROCESSING && session.url() instanceof String page) {
            awaitCustomer(session, completion, page);
            return;
        }
        link.lapsed.remove(completion.intent());
        if (link.instructions != null && link.instructions.intent().equals(completion.intent())) {
            money.release(completion.intent());
        }
        if (session.state() == State.PROCESSING) {
            isProcessing = true;
            link.awaitsBank = true;
        }
        if (completion.amount() instanceof BigDecimal amount) {
            money.found(outcome(session.state(), completion, amount));
        }
        var isKept = session.state() == State.SUCCEEDED
                && completion.saveMethod()
                && stripe(StripeCheckout.KEEP_METHOD, session.id(), Boolean.class);
        if (isKept) {
            Payers.useDefault(link.account);
        }
        if (session.state() != State.PROCESSING) {
            link.booked.add(completion.intent());
            if (completion.amount() == null && link.payment != null && isKept) {
                money.saved();
            } else if (completion.amount() == null && link.ending == null) {
                link.ending = isKept ? Status.SAVED : Status.FAILED;
            }
        }
    }

    // Stripe completes the session before any money is sent, and never ends such an intent.
    private void awaitCustomer(Session session, StripeCheckout.Completion completion, String page) {
        var intent = completion.intent();
        money.release(intent);
        var age = Duration.between(session.expires(), now());
        boolean isFree = !isProcessing
                && link.instructions == null
                && (link.payment == null || !PaymentProgress.mayBeTaken(link.payment));
        if (isFree
                && !link.status.isClosed()
                && !link.lapsed.contains(intent)
                && age.compareTo(TIME_TO_FOLLOW_INSTRUCTIONS) < 0) {
            money.instruct(new CheckoutLink.Instructions(intent, page));
        } else if (age.compareTo(LATE_MONEY) < 0) {
            link.lapsed.add(intent);
        } else {
            link.lapsed.remove(intent);
        }
    }

    /** Stops waiting for a customer who has been told how to pay. The polls go on, because the money may still come. */
    void lapse() {
        if (link.instructions instanceof CheckoutLink.Instructions given) {
            link.lapsed.add(given.intent());
            money.release(given.intent());
        }
    }

    private Payment outcome(State state, StripeCheckout.Completion completion, BigDecimal amount) {
        var currency = Currency.getInstance(completion.currency().toUpperCase(Locale.ROOT));
        var word = state.name().toLowerCase(Locale.ROOT);
        return PaymentOutcomes.answered(
                PaymentProgress.wanted(link.id, link.account, amount, currency, null, null),
                completion.intent(),
                word,
                completion.error(),
                completion.declineCode());
    }

    /** Ends the payable session. The customer may have completed it just before. */
    void close() {
        if (link.session != null) {
            ended(stripe(StripeCheckout.EXPIRE, link.session, Session.class));
            link.session = null;
            open = null;
        }
    }

    /** Gives the link its URL and a payable session. Returns that session's page, or null if the customer has nothing to do after all. */
    @Nullable
    String offer() {
        try {
            return session();
        } catch (KontorException e) {
            if (!Code.NO_STRIPE_CUSTOMER.is(e.code())) {
                throw e;
            }
            // The customer was deleted at Stripe, and is created again.
            link.customer = null;
            return session();
        }
    }

    private @Nullable String session() {
        var address = stripe(StripeCheckout.ADDRESS, "", String.class);
        var customer = Objects.requireNonNullElseGet(
                link.customer,
                () -> stripe(StripeCheckout.CUSTOMER, Payers.of(link.account).customer(), String.class));
        link.customer = customer;
        link.token = Objects.requireNonNullElseGet(link.token, () -> user.newToken());
        var url = address + StripeCheckout.PATH + link.token;
        link.url = url;
        list();
        if (open != null
                && open.expires().isBefore(in(TIME_TO_TYPE))
                && open.expires().isBefore(link.expires)) {
            close();
        }
        if (open == null && link.waitsForCustomer()) {
            var wanted = new StripeCheckout.NewSession(
                    link.id,
                    customer,
                    link.savesOnly() ? null : link.payment().amount(),
                    Charging.code(link.currency),
                    link.page,
                    url,
                    link.expires);
            var session = stripe(StripeCheckout.CREATE, wanted, Session.class);
            link.session = session.id();
            open = session;
        }
        return open == null || !link.waitsForCustomer() ? null : open.url();
    }
}

package kontor.virtual;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import kontor.kernel.port.CallAttempt;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.port.StripeCheckout.NewSession;
import kontor.kernel.port.StripeCheckout.Session;
import kontor.kernel.port.StripeCheckout.State;
import kontor.kernel.port.StripeRecords;
import kontor.kernel.port.StripeRecords.SeenRefund;
import kontor.sdk.KontorException;
import kontor.sdk.api.StripeApi;
import kontor.sdk.api.StripeApi.NewPaymentIntent;
import kontor.sdk.api.StripeApi.PaymentIntent;
import kontor.sdk.api.StripeApi.Standing;
import kontor.sdk.builtin.Payment.DisputeOutcome;
import kontor.sdk.builtin.PaymentDispute;
import kontor.sdk.builtin.PaymentDispute.Stage;
import kontor.sdk.builtin.UnmatchedPayment;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The customers, payments and Checkout sessions of a Stripe account in virtual time. Unless told otherwise, everybody has a good card. */
public final class VirtualStripe {
    private static final Duration DEBIT = Duration.ofDays(5);
    private static final String CUSTOMER = "cus_";
    private static final Method CARD = new Method(null, false);

    private final Map<String, Optional<Method>> defaults = new HashMap<>();
    private final Map<String, Intent> intents = new LinkedHashMap<>();
    private final Map<String, Visit> sessions = new LinkedHashMap<>();
    private final Map<String, List<Visit>> byLink = new HashMap<>();
    private final Map<String, Dispute> disputes = new LinkedHashMap<>();
    private final Map<String, Refund> refunds = new LinkedHashMap<>();

    private record Refund(SeenRefund seen, Instant created) {}

    private record Dispute(
            Intent intent,
            BigDecimal amount,
            String reason,
            Instant created,
            PaymentDispute.Status status,
            Stage stage) {
        PaymentDispute seen() {
            return new PaymentDispute(
                    disputeId(intent.id()),
                    intent.purpose(),
                    intent.id(),
                    amount,
                    currency(intent),
                    reason,
                    created.plus(Duration.ofDays(7)),
                    status,
                    stage);
        }
    }

    /** A payment method. A debit shows its {@code declineCode} only after days. */
    public record Method(@Nullable String declineCode, boolean isDebit) {
        /** The customer is told an account number, and has to send the money. */
        public static final Method TRANSFER = new Method("awaiting_funds", true);
    }

    /**
     * An attempt to take money.
     *
     * @param purpose the id of the order or invoice, if it has one
     * @param refunds the amounts by the ids of their refunds, or of a lost dispute
     */
    public record Intent(
            String id,
            String customer,
            @Nullable String purpose,
            BigDecimal amount,
            String currency,
            @Nullable String declineCode,
            Instant decided,
            Map<String, BigDecimal> refunds) {
        public State state(Instant now) {
            if (now.isBefore(decided)) {
                return State.PROCESSING;
            }
            return declineCode == null ? State.SUCCEEDED : State.FAILED;
        }

        BigDecimal kept() {
            return refunds.values().stream().reduce(amount, BigDecimal::subtract);
        }

        Standing standing(Instant now) {
            return state(now) == State.FAILED
                    ? new Standing(id, "declined", "The payment was declined.", declineCode)
                    : new Standing(id, state(now).name().toLowerCase(Locale.ROOT), null);
        }
    }

    private static final class Visit {
        final String id;
        final NewSession wanted;
        final Instant created;
        Instant expires;

        @Nullable
        Intent intent;

        Method method = CARD;

        Visit(String id, NewSession wanted, Instant now) {
            this.id = id;
            this.wanted = wanted;
            created = now;
            expires = now.plusSeconds(
                    Math.clamp(Duration.between(now, wanted.expires()).toSeconds(), 1_800, 86_400));
        }

        String customer() {
            return wanted.customer().substring(CUSTOMER.length());
        }

        Session at(Instant now) {
            if (intent == null) {
                return now.isBefore(expires)
                        ? new Session(id, State.OPEN, "https://stripe.invalid/" + id, expires, null)
                        : new Session(id, State.EXPIRED, null, expires, null);
            }
            var standing = intent.standing(now);
            return new Session(
                    id,
                    intent.state(now),
                    method.equals(Method.TRANSFER) ? "https://stripe.invalid/instructions/" + id : null,
                    expires,
                    new StripeCheckout.Completion(
                            intent.id(),
                            wanted.amount(),
                            wanted.currency(),
                            wanted.page().saveMethod(),
                            standing.error(),
                            standing.declineCode()));
        }
    }

    /** Sets a customer's default payment method; null for none. */
    public synchronized void setDefault(String customer, @Nullable Method method) {
        defaults.put(customer, Optional.ofNullable(method));
    }

    synchronized boolean hasDefault(String customer) {
        return defaults.getOrDefault(customer, Optional.of(CARD)).isPresent();
    }

    public synchronized List<Intent> intents() {
        return List.copyOf(intents.values());
    }

    /** Submits a session's page. Returns false if the session has ended, or if it declines the card and stays open. */
    public synchronized boolean submit(String session, Method method, Instant now) {
        var visit = sessions.get(session);
        if (visit != null && visit.wanted.amount() == null && method.equals(Method.TRANSFER)) {
            return false;
        }
        // On the page, the customer can authenticate.
        var code = "authentication_required".equals(method.declineCode()) ? null : method.declineCode();
        if (visit == null || visit.at(now).state() != State.OPEN || (code != null && !method.isDebit())) {
            return false;
        }
        var amount = visit.wanted.amount();
        visit.method = method;
        visit.intent = new Intent(
                session.replace("cs_", amount == null ? "seti_" : "pi_"),
                visit.customer(),
                visit.wanted.link(),
                Objects.requireNonNullElse(amount, BigDecimal.ZERO),
                visit.wanted.currency(),
                amount == null ? null : code,
                amount == null ? now : decided(method, now),
                new HashMap<>());
        if (amount != null) {
            intents.put(visit.intent.id(), visit.intent);
        }
        return true;
    }

    /** Gives a session the outcome of a real one, if that has any. */
    public synchronized void completeLike(String session, Session real) {
        if (sessions.get(session) instanceof Visit visit
                && real.completion() instanceof StripeCheckout.Completion done) {
            visit.intent = new Intent(
                    done.intent(),
                    visit.customer(),
                    visit.wanted.link(),
                    Objects.requireNonNullElse(visit.wanted.amount(), BigDecimal.ZERO),
                    visit.wanted.currency(),
                    real.state() == State.FAILED
                            ? Objects.requireNonNullElse(done.declineCode(), "generic_decline")
                            : null,
                    real.state() == State.PROCESSING ? Instant.MAX : Instant.MIN,
                    new HashMap<>());
        }
    }

    private static Instant decided(Method method, Instant now) {
        if (method.equals(Method.TRANSFER)) {
            return Instant.MAX;
        }
        return method.isDebit() ? now.plus(DEBIT) : now;
    }

    /** Lets the money of a link's bank transfers arrive. Returns false if none was awaited. */
    public synchronized boolean receiveTransfer(String link, Instant now) {
        var awaited = byLink.getOrDefault(link, List.of()).stream()
                .filter(visit -> visit.method.equals(Method.TRANSFER))
                .toList();
        for (var visit : awaited) {
            var open = Objects.requireNonNull(visit.intent);
            visit.method = CARD;
            visit.intent = new Intent(
                    open.id(), open.customer(), link, open.amount(), open.currency(), null, now, open.refunds());
            intents.put(open.id(), visit.intent);
        }
        return !awaited.isEmpty();
    }

    synchronized PaymentIntent charge(String id, NewPaymentIntent wanted, Instant now) {
        var intent = intents.computeIfAbsent(id, _ -> {
            var method = wanted.paymentMethod() != null
                    ? CARD
                    : defaults.getOrDefault(wanted.customer(), Optional.of(CARD))
                            .orElseThrow(() -> new KontorException(
                                    Code.NO_STRIPE_CUSTOMER,
                                    "the customer '" + wanted.customer()
                                            + "' has no default payment method at Stripe"));
            return new Intent(
                    id,
                    wanted.customer(),
                    purpose(),
                    wanted.amount(),
                    wanted.currency(),
                    method.declineCode(),
                    decided(method, now),
                    new HashMap<>());
        });
        var standing = intent.standing(now);
        return new PaymentIntent(
                id, standing.status(), wanted.amount(), wanted.customer(), standing.error(), standing.declineCode());
    }

    private static @Nullable String purpose() {
        var purpose = CallAttempt.CURRENT.isBound() ? CallAttempt.CURRENT.get().purpose() : null;
        return purpose == null ? null : purpose.substring(purpose.indexOf(':') + 1);
    }

    synchronized Standing standing(String id, Instant now) {
        if (refunds.get(id) instanceof Refund refund) {
            return new Standing(id, refund.seen().status(), refund.seen().error());
        }
        return intents.get(id) instanceof Intent intent ? intent.standing(now) : new Standing(id, "succeeded", null);
    }

    synchronized StripeApi.Refund refund(String id, StripeApi.NewRefund wanted, Instant now) {
        if (intents.get(wanted.paymentIntent()) instanceof Intent intent) {
            if (disputes.get(disputeId(intent.id())) instanceof Dispute dispute
                    && dispute.status() != PaymentDispute.Status.WON
                    && dispute.stage() == Stage.CHARGEBACK
                    && !refunds.containsKey(id)) {
                throw new KontorException(
                        Code.STRIPE_REFUSED,
                        "Stripe refuses refund (charge_disputed): the payment has been charged back");
            }
            if (refunds.putIfAbsent(
                            id,
                            new Refund(
                                    new SeenRefund(id, purpose(), intent.id(), wanted.amount(), "succeeded", null),
                                    now))
                    == null) {
                intent.refunds().put(id, wanted.amount());
            }
        }
        return new StripeApi.Refund(id, "succeeded", wanted.amount(), wanted.paymentIntent());
    }

    /** Refunds a payment as staff do in Stripe's Dashboard. */
    public synchronized void refundByStaff(String intent, BigDecimal amount, Instant now) {
        refund("re_staff" + refunds.size(), new StripeApi.NewRefund(intent, amount), now);
    }

    /** Lets the bank send a refund back. */
    public synchronized void failRefund(String reference) {
        var refund = Objects.requireNonNull(refunds.get(reference), "Stripe has no such refund");
        var seen = refund.seen();
        refunds.put(
                reference,
                new Refund(
                        new SeenRefund(
                                reference,
                                seen.refund(),
                                seen.intent(),
                                seen.amount(),
                                "failed",
                                "expired_or_canceled_card"),
                        refund.created()));
        Objects.requireNonNull(intents.get(seen.intent())).refunds().remove(reference);
    }

    synchronized StripeRecords.Refunds refunds(StripeRecords.Range range) {
        return new StripeRecords.Refunds(
                refunds.values().stream()
                        .filter(one -> range.contains(one.created()))
                        .map(Refund::seen)
                        .toList(),
                null);
    }

    synchronized StripeRecords.Reversals reversals(String intent) {
        return new StripeRecords.Reversals(
                refunds.values().stream()
                        .map(Refund::seen)
                        .filter(one -> intent.equals(one.intent()))
                        .toList(),
                findDispute(disputeId(intent)).items());
    }

    public static String disputeId(String intent) {
        return intent.replace("pi_", "du_");
    }

    /** Opens the one dispute that an intent can have here, or turns its inquiry into a chargeback. */
    public synchronized void dispute(String intent, String reason, Stage stage, Instant now) {
        var paid = Objects.requireNonNull(intents.get(intent));
        disputes.merge(
                disputeId(intent),
                new Dispute(paid, paid.kept(), reason, now, PaymentDispute.Status.OPEN, stage),
                (old, next) -> old.stage() == Stage.INQUIRY ? next : old);
    }

    public synchronized void closeDispute(String intent, DisputeOutcome outcome) {
        var id = disputeId(intent);
        var open = Objects.requireNonNull(disputes.get(id), "the payment has no dispute; dispute it first");
        disputes.put(
                id,
                new Dispute(
                        open.intent(),
                        open.amount(),
                        open.reason(),
                        open.created(),
                        PaymentDispute.Status.valueOf(outcome.name()),
                        outcome == DisputeOutcome.LOST ? Stage.CHARGEBACK : open.stage()));
        open.intent().refunds().put(id, outcome == DisputeOutcome.LOST ? open.amount() : BigDecimal.ZERO);
    }

    synchronized StripeRecords.Disputes findDispute(String id) {
        return new StripeRecords.Disputes(
                disputes.get(id) instanceof Dispute one ? List.of(one.seen()) : List.of(), null);
    }

    synchronized StripeRecords.Disputes disputes(StripeRecords.Range range) {
        var found = disputes.values().stream().filter(one -> range.contains(one.created()));
        return new StripeRecords.Disputes(found.map(Dispute::seen).toList(), null);
    }

    synchronized StripeRecords.Checkouts checkouts(StripeRecords.Range range) {
        var items = new ArrayList<UnmatchedPayment>();
        for (var visit : sessions.values()) {
            if (range.contains(visit.created)
                    && visit.intent instanceof Intent paid
                    && paid.kept().signum() > 0) {
                items.add(new UnmatchedPayment(paid.id(), visit.wanted.link(), paid.amount(), currency(paid), false));
            }
        }
        return new StripeRecords.Checkouts(items, null);
    }

    private static Currency currency(Intent intent) {
        return Currency.getInstance(intent.currency().toUpperCase(Locale.ROOT));
    }

    static String customer(String name) {
        return CUSTOMER + name;
    }

    synchronized Session create(String id, NewSession wanted, Instant now) {
        if (wanted.amount() != null
                && wanted.amount().compareTo(new BigDecimal("0.50")) < 0
                && Set.of("eur", "usd", "chf").contains(wanted.currency())) {
            throw new KontorException(
                    Code.STRIPE_REFUSED, "Stripe refuses createCheckout (amount_too_small): the least amount is 0.50");
        }
        var visit = sessions.computeIfAbsent(id, _ -> new Visit(id, wanted, now));
        var ofLink = byLink.computeIfAbsent(wanted.link(), _ -> new ArrayList<>());
        if (!ofLink.contains(visit)) {
            ofLink.add(visit);
        }
        return visit.at(now);
    }

    /** Returns the sessions of a link that have not expired. */
    public synchronized List<Session> sessions(String link, Instant now) {
        return byLink.getOrDefault(link, List.of()).stream()
                .map(visit -> visit.at(now))
                .filter(session -> session.state() != State.EXPIRED)
                .toList();
    }

    synchronized Session expire(String id, Instant now) {
        var visit = sessions.get(id);
        if (visit == null) {
            return new Session(id, State.EXPIRED, null, now, null);
        }
        visit.expires = now;
        return visit.at(now);
    }

    synchronized boolean keepMethod(String session) {
        if (sessions.get(session) instanceof Visit visit) {
            setDefault(visit.customer(), visit.method);
        }
        return true;
    }
}

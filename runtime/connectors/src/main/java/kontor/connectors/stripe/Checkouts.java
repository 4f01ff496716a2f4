package kontor.connectors.stripe;

import com.fasterxml.jackson.databind.JsonNode;
import com.stripe.StripeClient;
import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.StripeException;
import com.stripe.model.StripeError;
import com.stripe.model.StripeObject;
import com.stripe.model.checkout.Session;
import com.stripe.param.PaymentIntentRetrieveParams;
import com.stripe.param.checkout.SessionListParams;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import kontor.kernel.model.Json;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.port.StripeCheckout.Completion;
import kontor.kernel.port.StripeCheckout.NewSession;
import kontor.kernel.port.StripeCheckout.Query;
import kontor.kernel.port.StripeCheckout.Sessions;
import kontor.kernel.port.StripeCheckout.State;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Creates, lists and expires the Checkout sessions of links. */
final class Checkouts {
    private static final String OPEN = "open";
    private static final String EXPIRED = "expired";

    /** The pages of bank transfers, vouchers and microdeposits, in an intent's {@code next_action}. */
    private static final List<String> INSTRUCTIONS =
            List.of("hosted_instructions_url", "hosted_voucher_url", "hosted_verification_url");

    private final StripeClient stripe;
    private final StripeErrors errors;

    /** What payment intents and setup intents have in common. */
    private record Intent(
            String id,
            String status,
            @Nullable BigDecimal amount,
            String currency,
            @Nullable StripeError error,
            boolean isRefunded,
            @Nullable StripeObject nextAction) {
        /** Returns the page that tells the customer what is left to do; empty if Stripe has none, and null if nothing is left. */
        @Nullable
        String instructions() {
            if (!status.equals("requires_action")) {
                return null;
            }
            var action = nextAction == null ? Json.object() : Json.parse(nextAction.toJson());
            return INSTRUCTIONS.stream()
                    .map(action::findPath)
                    .filter(JsonNode::isTextual)
                    .map(JsonNode::asText)
                    .findFirst()
                    .orElse("");
        }

        State state() {
            return switch (status) {
                case "succeeded" -> State.SUCCEEDED;
                case "requires_payment_method", "canceled" -> State.FAILED;
                // Includes requires_action: a voucher is still to be paid, or microdeposits to be confirmed.
                default -> State.PROCESSING;
            };
        }
    }

    Checkouts(StripeClient stripe, StripeErrors errors) {
        this.stripe = stripe;
        this.errors = errors;
    }

    StripeCheckout.Session create(NewSession wanted, String step) throws StripeException {
        try {
            return create(wanted, step, step, true);
        } catch (InvalidRequestException e) {
            // Stripe's changelog dates this parameter later than the version that the library asks for.
            if ("parameter_unknown".equals(e.getCode())
                    && String.valueOf(e.getParam()).startsWith(SessionRequest.MANAGED_PAYMENTS)) {
                return create(wanted, step, step + "~plain", false);
            }
            throw e;
        }
    }

    private StripeCheckout.Session create(NewSession wanted, String step, String firstKey, boolean optsOut)
            throws StripeException {
        var now = Instant.now();
        var params = SessionRequest.of(wanted, step, now, optsOut);
        try {
            var session = RepeatableCreate.create(
                    firstKey,
                    () -> unexpired(wanted.link(), wanted.customer(), now.minus(Marks.PURPOSE_LIFE)).stream()
                            .filter(one -> Marks.has(one.getMetadata(), Marks.STEP, step))
                            .findFirst()
                            .orElse(null),
                    key -> stripe.v1().checkout().sessions().create(params, key));
            return answer(session, intent(session));
        } catch (StripeException e) {
            // The customer is the only object that the request names.
            if (StripeErrors.MISSING.equals(e.getCode())) {
                throw new KontorException(
                        Code.NO_STRIPE_CUSTOMER,
                        "Stripe has no customer '" + wanted.customer() + "'; name one that has not been deleted");
            }
            throw e;
        }
    }

    Sessions list(Query query) throws StripeException {
        var items = new ArrayList<StripeCheckout.Session>();
        for (var session : unexpired(query.link(), query.customer(), query.since())) {
            var intent = intent(session);
            if (intent == null || !intent.isRefunded()) {
                items.add(answer(session, intent));
            }
        }
        if (query.known() instanceof String known
                && items.stream().noneMatch(one -> one.id().equals(known))) {
            items.addFirst(retrieve(known));
        }
        return new Sessions(items);
    }

    private List<Session> unexpired(String link, String customer, Instant since) throws StripeException {
        var params = SessionListParams.builder()
                .setCustomer(customer)
                .setCreated(SessionListParams.Created.builder()
                        .setGte(since.getEpochSecond())
                        .build())
                .setLimit(Marks.PAGE)
                .build();
        var listed = StripeErrors.unlessMissing(
                () -> stripe.v1().checkout().sessions().list(params));
        var sessions = new ArrayList<Session>();
        for (var session : listed == null ? List.<Session>of() : Marks.all(listed)) {
            if (Marks.has(session.getMetadata(), StripeCheckout.LINK, link) && !EXPIRED.equals(session.getStatus())) {
                sessions.add(session);
            }
        }
        return sessions;
    }

    // Each request gets a new key from the library, so Stripe replays no earlier error.
    StripeCheckout.Session expire(String id) throws StripeException, IOException {
        try {
            StripeErrors.unlessMissing(() -> stripe.v1().checkout().sessions().expire(id));
            return expired(id);
        } catch (StripeException e) {
            if (StripeErrors.effect(e) != StripeErrors.Effect.REFUSED) {
                throw e;
            }
            var session = retrieve(id);
            if (session.state() == State.OPEN) {
                throw new IOException("Stripe cannot expire a Checkout session yet, perhaps because it is being paid: "
                        + errors.reason(e.getStripeError()));
            }
            return session;
        }
    }

    private StripeCheckout.Session retrieve(String id) throws StripeException {
        var session = StripeErrors.unlessMissing(
                () -> stripe.v1().checkout().sessions().retrieve(id));
        return session == null ? expired(id) : answer(session, intent(session));
    }

    private static StripeCheckout.Session expired(String id) {
        return new StripeCheckout.Session(id, State.EXPIRED, null, Instant.EPOCH, null);
    }

    // An open session has an intent too after a declined card, but the customer can still try another.
    private @Nullable Intent intent(Session session) throws StripeException {
        if (OPEN.equals(session.getStatus()) || EXPIRED.equals(session.getStatus())) {
            return null;
        }
        if (session.getSetupIntent() != null) {
            var setup = stripe.v1().setupIntents().retrieve(session.getSetupIntent());
            var currency = Objects.requireNonNullElse(session.getCurrency(), "");
            return new Intent(
                    setup.getId(),
                    setup.getStatus(),
                    null,
                    currency,
                    setup.getLastSetupError(),
                    false,
                    setup.getNextAction());
        }
        var withCharge =
                PaymentIntentRetrieveParams.builder().addExpand("latest_charge").build();
        var payment = stripe.v1().paymentIntents().retrieve(session.getPaymentIntent(), withCharge);
        var charge = payment.getLatestChargeObject();
        return new Intent(
                payment.getId(),
                payment.getStatus(),
                Money.major(payment.getAmount(), payment.getCurrency()),
                payment.getCurrency(),
                payment.getLastPaymentError(),
                charge != null && Boolean.TRUE.equals(charge.getRefunded()),
                payment.getNextAction());
    }

    private StripeCheckout.Session answer(Session session, @Nullable Intent intent) {
        if (EXPIRED.equals(session.getStatus())) {
            return expired(session.getId());
        }
        var expires = Instant.ofEpochSecond(session.getExpiresAt());
        if (intent == null) {
            return new StripeCheckout.Session(session.getId(), State.OPEN, session.getUrl(), expires, null);
        }
        var error = intent.state() == State.FAILED ? intent.error() : null;
        var completion = new Completion(
                intent.id(),
                intent.amount(),
                intent.currency(),
                intent.amount() == null || Marks.has(session.getMetadata(), Marks.SAVES, "true"),
                errors.reason(error),
                StripeErrors.declineCode(error));
        return new StripeCheckout.Session(session.getId(), intent.state(), intent.instructions(), expires, completion);
    }
}

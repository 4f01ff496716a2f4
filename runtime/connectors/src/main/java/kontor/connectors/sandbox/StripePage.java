package kontor.connectors.sandbox;

import java.util.Objects;
import kontor.connectors.sandbox.StripeMethod.Failure;

/** Plays the customer's choice on the page that stands in for Stripe Checkout. A form posts it as {@code action}. */
final class StripePage {
    private final StripeSessions sessions;
    private final StripePayments payments;
    private final long now;

    StripePage(StripeSessions sessions, StripePayments payments, long now) {
        this.sessions = sessions;
        this.payments = payments;
        this.now = now;
    }

    SandboxResponse answer(SandboxRequest request) {
        var session = sessions.owning(request.path()).orElse(null);
        if (session == null) {
            return StripePageHtml.unknown();
        }
        return switch (session.status(now)) {
            case "expired" -> StripePageHtml.expired(session);
            case "complete" -> StripePageHtml.complete(session);
            default -> request.method().equals("POST")
                    ? play(session, request.form().getOrDefault("action", ""))
                    : StripePageHtml.choices(200, session, "");
        };
    }

    private SandboxResponse play(StripeSession session, String action) {
        var pays = session.terms().amount() > 0;
        return switch (action) {
            case "card" -> submit(session.tried(StripeMethod.CARD, null, false, now));
            case "3ds" -> StripePageHtml.challenge(session);
            case "3ds-pass" -> submit(session.tried(StripeMethod.SECURE_CARD, null, false, now));
            case "3ds-fail" -> {
                var code = session.terms().mode() + "_intent_authentication_failure";
                var failure = new Failure(code, null, "We are unable to authenticate your payment method.");
                yield submit(session.tried(StripeMethod.SECURE_CARD, failure, false, now));
            }
            case "decline" -> submit(session.tried(StripeMethod.DECLINED_CARD, StripeMethod.DECLINED_CARD.failure(), false, now));
            case "debit" -> submit(session.tried(StripeMethod.DEBIT, null, false, now));
            // An account without funds can be saved; only its debits fail.
            case "debit-fails" -> submit(session.tried(StripeMethod.FAILING_DEBIT, pays ? StripeMethod.FAILING_DEBIT.failure() : null, false, now));
            case "dispute" -> submit(session.tried(StripeMethod.CARD, null, pays, now));
            case "close" -> {
                var _ = submit(session.tried(StripeMethod.CARD, null, false, now));
                yield StripePageHtml.left();
            }
            default -> StripePageHtml.choices(400, session, "Choose one of the options below.");
        };
    }

    private SandboxResponse submit(StripeSession tried) {
        var attempt = Objects.requireNonNull(tried.attempt());
        sessions.save(tried);
        payments.count(attempt);
        return attempt.declined() && attempt.failure() instanceof Failure failure
                ? StripePageHtml.choices(200, tried, failure.message())
                : SandboxResponse.redirect(tried.successUrl());
    }
}

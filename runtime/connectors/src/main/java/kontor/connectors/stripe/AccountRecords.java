package kontor.connectors.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.model.Dispute;
import com.stripe.model.HasId;
import com.stripe.model.PaymentIntent;
import com.stripe.model.StripeCollection;
import com.stripe.model.checkout.Session;
import com.stripe.param.DisputeListParams;
import com.stripe.param.DisputeRetrieveParams;
import com.stripe.param.checkout.SessionListParams;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.port.StripeRecords;
import kontor.kernel.port.StripeRecords.Disputes;
import kontor.kernel.port.StripeRecords.Range;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.PaymentDispute;
import kontor.sdk.builtin.PaymentDispute.Status;
import kontor.sdk.builtin.UnmatchedPayment;
import org.jspecify.annotations.Nullable;

/** Reads the disputes and completed Checkout sessions of the whole account, for {@link StripeRecords}. */
final class AccountRecords {
    private final StripeClient stripe;

    AccountRecords(StripeClient stripe) {
        this.stripe = stripe;
    }

    Disputes dispute(String id) throws StripeException {
        var params = DisputeRetrieveParams.builder().addExpand("payment_intent").build();
        var dispute = StripeErrors.unlessMissing(() -> stripe.v1().disputes().retrieve(id, params));
        return new Disputes(dispute == null ? List.of() : List.of(answer(dispute)), null);
    }

    Disputes disputes(Range range) throws StripeException {
        var created = DisputeListParams.Created.builder()
                .setGte(range.from().getEpochSecond())
                .setLt(range.until().getEpochSecond());
        var params = DisputeListParams.builder()
                .setCreated(created.build())
                .setStartingAfter(range.after())
                .setLimit(Marks.PAGE);
        var page = stripe.v1().disputes().list(params.build());
        return new Disputes(page.getData().stream().map(AccountRecords::answer).toList(), next(page));
    }

    private static PaymentDispute answer(Dispute dispute) {
        var intent = dispute.getPaymentIntentObject();
        // It is 0 if the bank allows no response.
        var due = dispute.getEvidenceDetails() == null
                ? null
                : dispute.getEvidenceDetails().getDueBy();
        return new PaymentDispute(
                dispute.getId(),
                intent == null ? null : Marks.payment(intent.getMetadata()),
                dispute.getPaymentIntent(),
                Money.major(dispute.getAmount(), dispute.getCurrency()),
                currency(dispute.getCurrency()),
                dispute.getReason(),
                due == null || due == 0 ? null : Instant.ofEpochSecond(due),
                status(dispute));
    }

    private static Status status(Dispute dispute) {
        var card = dispute.getPaymentMethodDetails() == null
                ? null
                : dispute.getPaymentMethodDetails().getCard();
        return switch (dispute.getStatus()) {
            case "won", "warning_closed" -> Status.WON;
            case "lost" -> Status.LOST;
            // Stripe either blocks it, or resolves it with a refund (https://docs.stripe.com/radar/rules/disputes).
            case "prevented" -> card != null && "block".equals(card.getCaseType()) ? Status.WON : Status.LOST;
            default -> Status.OPEN;
        };
    }

    StripeRecords.Checkouts checkouts(Range range, Supplier<String> address) throws StripeException {
        String links;
        try {
            links = address.get() + StripeCheckout.PATH;
        } catch (KontorException e) {
            // A node without an address has no sessions.
            return new StripeRecords.Checkouts(List.of(), null);
        }
        var created = SessionListParams.Created.builder()
                .setGte(range.from().getEpochSecond())
                .setLt(range.until().getEpochSecond());
        var params = SessionListParams.builder()
                .setStatus(SessionListParams.Status.COMPLETE)
                .setCreated(created.build())
                .addExpand("data.payment_intent.latest_charge")
                .setStartingAfter(range.after())
                .setLimit(Marks.PAGE);
        var page = stripe.v1().checkout().sessions().list(params.build());
        var items = new ArrayList<UnmatchedPayment>();
        for (var session : page.getData()) {
            var link =
                    session.getMetadata() == null ? null : session.getMetadata().get(StripeCheckout.LINK);
            if (link != null
                    && session.getPaymentIntent() != null
                    && String.valueOf(session.getSuccessUrl()).startsWith(links)
                    && !isRefunded(session)) {
                var amount = Money.major(session.getAmountTotal(), session.getCurrency());
                items.add(new UnmatchedPayment(
                        session.getPaymentIntent(), link, amount, currency(session.getCurrency()), false));
            }
        }
        return new StripeRecords.Checkouts(items, next(page));
    }

    private static boolean isRefunded(Session session) {
        return session.getPaymentIntentObject() instanceof PaymentIntent intent
                && intent.getLatestChargeObject() != null
                && Boolean.TRUE.equals(intent.getLatestChargeObject().getRefunded());
    }

    private static @Nullable String next(StripeCollection<? extends HasId> page) {
        return Boolean.TRUE.equals(page.getHasMore()) ? page.getData().getLast().getId() : null;
    }

    private static Currency currency(String code) {
        return Currency.getInstance(code.toUpperCase(Locale.ROOT));
    }
}

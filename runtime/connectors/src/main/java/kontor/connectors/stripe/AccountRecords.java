package kontor.connectors.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.PermissionException;
import com.stripe.exception.StripeException;
import com.stripe.model.Dispute;
import com.stripe.model.HasId;
import com.stripe.model.PaymentIntent;
import com.stripe.model.Refund;
import com.stripe.model.StripeCollection;
import com.stripe.model.checkout.Session;
import com.stripe.param.DisputeListParams;
import com.stripe.param.DisputeRetrieveParams;
import com.stripe.param.PaymentIntentRetrieveParams;
import com.stripe.param.RefundListParams;
import com.stripe.param.checkout.SessionListParams;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.port.StripeRecords;
import kontor.kernel.port.StripeRecords.Disputes;
import kontor.kernel.port.StripeRecords.Range;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.PaymentDispute;
import kontor.sdk.builtin.PaymentDispute.Stage;
import kontor.sdk.builtin.PaymentDispute.Status;
import kontor.sdk.builtin.UnmatchedPayment;
import org.jspecify.annotations.Nullable;

/** Reads the refunds, disputes and completed Checkout sessions of the whole account, for {@link StripeRecords}. */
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
                status(dispute),
                dispute.getStatus().equals("prevented")
                        ? null
                        : dispute.getStatus().startsWith("warning_") ? Stage.INQUIRY : Stage.CHARGEBACK);
    }

    StripeRecords.Refunds refunds(Range range) throws StripeException {
        var created = RefundListParams.Created.builder()
                .setGte(range.from().getEpochSecond())
                // Stripe counts whole seconds, and the last one has begun.
                .setLt(range.until().getEpochSecond() + 1);
        var params = RefundListParams.builder()
                .setCreated(created.build())
                .setStartingAfter(range.after())
                .setLimit(Marks.PAGE);
        var page = stripe.v1().refunds().list(params.build());
        return new StripeRecords.Refunds(
                page.getData().stream().map(AccountRecords::answer).toList(), next(page));
    }

    StripeRecords.Reversals reversals(String intent) throws StripeException {
        var refunds = every(after -> stripe.v1()
                .refunds()
                .list(RefundListParams.builder()
                        .setPaymentIntent(intent)
                        .setStartingAfter(after)
                        .setLimit(Marks.PAGE)
                        .build()));
        return new StripeRecords.Reversals(
                refunds.reversed().stream().map(AccountRecords::answer).toList(),
                disputesOf(intent).stream().map(AccountRecords::answer).toList());
    }

    private List<Dispute> disputesOf(String intent) throws StripeException {
        try {
            return every(after -> stripe.v1()
                    .disputes()
                    .list(DisputeListParams.builder()
                            .setPaymentIntent(intent)
                            .setStartingAfter(after)
                            .setLimit(Marks.PAGE)
                            .build()));
        } catch (PermissionException e) {
            // A restricted key may not read disputes. The charge shows whether that matters.
            var withCharge = PaymentIntentRetrieveParams.builder()
                    .addExpand("latest_charge")
                    .build();
            var charge =
                    stripe.v1().paymentIntents().retrieve(intent, withCharge).getLatestChargeObject();
            if (charge != null && Boolean.TRUE.equals(charge.getDisputed())) {
                throw e;
            }
            return List.of();
        }
    }

    @FunctionalInterface
    private interface Listing<T extends HasId> {
        StripeCollection<T> page(@Nullable String after) throws StripeException;
    }

    /** Returns all pages of a payment's objects; none if Stripe does not know the payment. */
    private static <T extends HasId> List<T> every(Listing<T> listing) throws StripeException {
        var all = new ArrayList<T>();
        var page = StripeErrors.unlessMissing(() -> listing.page(null));
        while (page != null) {
            all.addAll(page.getData());
            page = next(page) instanceof String last ? listing.page(last) : null;
        }
        return all;
    }

    private static StripeRecords.SeenRefund answer(Refund refund) {
        return new StripeRecords.SeenRefund(
                refund.getId(),
                Marks.refund(refund.getMetadata()),
                refund.getPaymentIntent(),
                Money.major(refund.getAmount(), refund.getCurrency()),
                Objects.requireNonNullElse(refund.getStatus(), "succeeded"),
                refund.getFailureReason() == null ? refund.getPendingReason() : refund.getFailureReason());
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

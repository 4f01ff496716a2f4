package kontor.kernel.builtin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.model.Json;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.AgentExchange;
import kontor.sdk.builtin.ApiKey;
import kontor.sdk.builtin.CheckoutLink;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Event;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.InvoiceNumbering;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.PaymentDispute;
import kontor.sdk.builtin.Refund;
import kontor.sdk.builtin.StripeCustomer;
import kontor.sdk.builtin.Task;
import kontor.sdk.builtin.UnmatchedPayment;
import kontor.sdk.builtin.Usage;
import kontor.sdk.builtin.WebhookDelivery;
import kontor.sdk.builtin.WebhookQueue;
import kontor.sdk.builtin.WebhookSubscription;
import kontor.sdk.words.Noun;
import org.jetbrains.annotations.ApiStatus;

/** Declares for each built-in noun when a row is finished, which row it belongs to, and which rows belong to it. */
@ApiStatus.Internal
public final class RowLifetimes {
    /** How far a row has come. */
    public enum Stage {
        FINISHED,
        /** A person may give it up, but time must not. */
        OPEN,
        /** The node or a partner is at work on it. */
        UNDER_WAY
    }

    /** Reads the store. A noun that a business has replaced with its own has no rows. */
    @FunctionalInterface
    public interface Rows {
        /** Returns the rows that have these values. */
        List<Row> having(Noun<?> noun, Map<String, String> values);
    }

    /** A row of a built-in noun. */
    public record Row(Noun<?> noun, JsonNode fields) {
        public String id() {
            return fields.path("id").asText();
        }

        private <E> E as(Noun<E> own) {
            return Objects.requireNonNull(Json.as(fields, own.type()));
        }

        private <S extends Enum<S>> S state(Class<S> type) {
            return Objects.requireNonNull(Json.as(fields.path("state"), type));
        }

        private Stream<Row> named(String field, Noun<?> other, Rows rows) {
            return fields.hasNonNull(field)
                    ? rows.having(other, Map.of("id", fields.path(field).asText())).stream()
                    : Stream.empty();
        }
    }

    private record Lifetime(
            Function<Row, Stage> stage,
            BiFunction<Row, Rows, Stream<Row>> owners,
            BiFunction<Row, Rows, Stream<Row>> parts) {
        static Lifetime alone(Function<Row, Stage> stage) {
            return new Lifetime(stage, (_, _) -> Stream.empty(), (_, _) -> Stream.empty());
        }

        Lifetime within(BiFunction<Row, Rows, Stream<Row>> those) {
            return new Lifetime(stage, those, parts);
        }

        Lifetime with(BiFunction<Row, Rows, Stream<Row>> those) {
            return new Lifetime(stage, owners, those);
        }
    }

    private static final Lifetime FACT = Lifetime.alone(_ -> Stage.FINISHED);

    /** The node numbers invoices or deliveries with these. */
    private static final Set<Class<?>> PERMANENT =
            Set.of(InvoiceNumbering.class, WebhookQueue.class, WebhookSubscription.class);

    private static final Map<Class<?>, Lifetime> BY_TYPE = Map.ofEntries(
            Map.entry(AgentExchange.class, FACT),
            Map.entry(ApiKey.class, FACT),
            Map.entry(Event.class, FACT),
            Map.entry(Usage.class, FACT),
            // Payments would go back to searching Stripe, and might find somebody else.
            Map.entry(StripeCustomer.class, Lifetime.alone(_ -> Stage.OPEN)),
            Map.entry(Delivery.class, Lifetime.alone(RowLifetimes::ofDelivery)),
            Map.entry(WebhookDelivery.class, Lifetime.alone(RowLifetimes::ofWebhookDelivery)),
            Map.entry(Task.class, Lifetime.alone(row -> openIf(row.state(Task.State.class) == Task.State.OPEN))),
            Map.entry(
                    UnmatchedPayment.class,
                    Lifetime.alone(row -> openIf(!row.as($.UnmatchedPayment).reported()))),
            Map.entry(
                    Invoice.class,
                    Lifetime.alone(row -> openIf(row.as($.Invoice).status() == Invoice.Status.OPEN))
                            .within((row, rows) -> row.named("corrects", $.Invoice, rows))
                            .with(RowLifetimes::partsOfInvoice)),
            Map.entry(
                    Payment.class,
                    Lifetime.alone(RowLifetimes::ofPayment)
                            .within((row, rows) -> row.named("invoice", $.Invoice, rows))
                            .with(RowLifetimes::partsOfPayment)),
            Map.entry(Refund.class, Lifetime.alone(RowLifetimes::ofRefund).within(RowLifetimes::ownersOfRefund)),
            Map.entry(CheckoutLink.class, Lifetime.alone(RowLifetimes::ofLink).within(RowLifetimes::ownersOfLink)),
            Map.entry(
                    PaymentDispute.class,
                    Lifetime.alone(row -> row.as($.PaymentDispute).status() == PaymentDispute.Status.OPEN
                                    ? Stage.UNDER_WAY
                                    : Stage.FINISHED)
                            .within((row, rows) -> row.named("payment", $.Payment, rows))));

    private RowLifetimes() {}

    public static boolean isPermanent(Class<?> noun) {
        return PERMANENT.contains(noun);
    }

    /** Whether a rule books money. Its runs are not those of a business, although they have the id of its order as their subject. */
    public static boolean followsMoney(String rule) {
        return rule.startsWith(Names.BUILT_IN_RULES + "Billing.")
                || rule.startsWith(Names.BUILT_IN_RULES + "Checkout.");
    }

    public static Stage stage(Row row) {
        return of(row).stage().apply(row);
    }

    /** Returns the rows that need this one for as long as they exist. */
    public static List<Row> owners(Row row, Rows rows) {
        return of(row).owners().apply(row, rows).toList();
    }

    /** Returns the rows that must be finished before this one goes. */
    public static List<Row> parts(Row row, Rows rows) {
        return of(row).parts().apply(row, rows).toList();
    }

    /** Whether a noun is declared here. */
    static boolean has(Class<?> noun) {
        return PERMANENT.contains(noun) || BY_TYPE.containsKey(noun);
    }

    private static Lifetime of(Row row) {
        return Objects.requireNonNull(BY_TYPE.get(row.noun().type()));
    }

    private static Stage openIf(boolean isOpen) {
        return isOpen ? Stage.OPEN : Stage.FINISHED;
    }

    private static Stage ofDelivery(Row row) {
        return switch (row.state(Delivery.State.class)) {
            case HELD -> Stage.OPEN;
            case QUEUED -> Stage.UNDER_WAY;
            case SENT, FAILED -> Stage.FINISHED;
        };
    }

    private static Stage ofWebhookDelivery(Row row) {
        return switch (row.state(WebhookDelivery.State.class)) {
            case QUEUED, RETRYING -> Stage.UNDER_WAY;
            case SENT, SKIPPED, EXPIRED -> Stage.FINISHED;
        };
    }

    private static Stage ofPayment(Row row) {
        var payment = row.as($.Payment);
        return switch (payment.status()) {
            case DUE -> PaymentProgress.mayBeTaken(payment) ? Stage.UNDER_WAY : Stage.OPEN;
            case SUCCEEDED, DECLINED -> Stage.FINISHED;
        };
    }

    private static Stage ofRefund(Row row) {
        var refund = row.as($.Refund);
        return switch (refund.status()) {
            case DUE -> PaymentProgress.mayBeGiven(refund) ? Stage.UNDER_WAY : Stage.OPEN;
            case SUCCEEDED, REFUSED -> Stage.FINISHED;
        };
    }

    // A closed link is polled while a debit or transfer may still arrive.
    private static Stage ofLink(Row row) {
        var link = row.as($.CheckoutLink);
        return link.status().isClosed() && link.progress().nextPoll() == null ? Stage.FINISHED : Stage.UNDER_WAY;
    }

    private static Stream<Row> ownersOfRefund(Row row, Rows rows) {
        return row.as($.Refund).status() == Refund.Status.REFUSED
                ? Stream.empty()
                : Stream.concat(row.named("order", $.Payment, rows), row.named("order", $.Invoice, rows));
    }

    private static Stream<Row> ownersOfLink(Row row, Rows rows) {
        return row.named("id", $.Invoice, rows).filter(invoice -> stage(invoice) != Stage.FINISHED);
    }

    private static Stream<Row> partsOfInvoice(Row row, Rows rows) {
        var payments = rows.having($.Payment, Map.of("invoice", row.id()));
        return Stream.of(
                        rows.having($.Invoice, Map.of("corrects", row.id())).stream(),
                        payments.stream(),
                        payments.stream().flatMap(payment -> partsOfPayment(payment, rows)))
                .flatMap(parts -> parts);
    }

    private static Stream<Row> partsOfPayment(Row row, Rows rows) {
        return Stream.of(
                        row.named("link", $.CheckoutLink, rows),
                        rows.having($.Refund, Map.of("order", row.id())).stream(),
                        rows.having($.PaymentDispute, Map.of("payment", row.id())).stream())
                .flatMap(parts -> parts);
    }
}

package kontor.virtual;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;
import kontor.kernel.model.SchemaFiller;
import kontor.kernel.model.SimulatedTurns;
import kontor.kernel.port.StripeCheckout;
import kontor.kernel.port.StripeRecords;
import kontor.kernel.run.RandomTokens;
import kontor.sdk.KontorException;
import kontor.sdk.api.ShippoApi;
import kontor.sdk.api.StripeApi;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.TaskNotice;
import kontor.testkit.virtual.Witness.Call;
import org.jspecify.annotations.Nullable;

/**
 * The default answers of the outside world: it accepts every mail, Slack message and payment, generates keys, ships every parcel,
 * and fills in a model's answer. Generated values are the same for the same step, so a crash changes nothing that a test could
 * see.
 */
public final class DefaultAnswers {
    /** The start of a rehearsal's story, unless it names another. */
    public static final Instant START = Instant.parse("2026-11-02T09:00:00Z");

    private final RateCounter rates = new RateCounter();
    private final VirtualStripe account = new VirtualStripe();

    /** Returns the Stripe account behind the answers. */
    public VirtualStripe stripeAccount() {
        return account;
    }

    /** Returns the answer to a call. Refused for an operation that has no default. */
    public JsonNode to(Call call, Instant now) {
        return switch (call.connector()) {
            case "rates" -> rates.take(call, now);
            case "ai" -> ai(call);
            case "stripe" -> stripe(call, now);
            case "shippo" -> shippo(call);
            default -> other(call);
        };
    }

    private static JsonNode other(Call call) {
        return switch (call.connector() + "." + call.operation()) {
            case "email.compose" -> mail(call.request());
            case "email.link" ->
                Json.of("https://kontor.invalid/unsubscribe/" + Ids.hash("rehearsed", Json.text(call.request())));
            case "slack.compose" -> composed(null, call.request().path("text").asText());
            case "email.deliver", "slack.deliver" -> Json.object().put("outcome", "sent");
            case "templates.render" -> Json.of("");
            case "templates.address" -> Json.of("https://kontor.invalid");
            case "keys.generate" -> key(call);
            case "keys.token" -> RandomTokens.token(seeded(call));
            case "keys.code" -> RandomTokens.code(call.request(), seeded(call));
            default -> throw unknown(call);
        };
    }

    private static KontorException unknown(Call call) {
        var name = call.connector() + "." + call.operation();
        return new KontorException(
                Code.INCOMPLETE_CALL,
                "there is no answer for " + name + " in this rehearsal; set one: .answering(\"" + call.connector()
                        + "\", \"" + call.operation() + "\", request -> ...)");
    }

    private static JsonNode mail(JsonNode mail) {
        var subject = mail.path("subject").isTextual()
                ? mail.get("subject").asText()
                : mail.path("template").asText();
        var body = mail.path("body").isTextual() ? mail.get("body").asText() : Json.text(mail.path("data"));
        return composed(
                subject, TaskNotice.in(body).map(notice -> notice.letter(null)).orElse(body));
    }

    private static JsonNode composed(@Nullable String subject, String body) {
        return Json.object()
                .put("subject", subject)
                .put("body", body)
                .putNull("html")
                .put("state", "queued");
    }

    private static SplittableRandom seeded(Call call) {
        return new SplittableRandom(
                ByteBuffer.wrap(Ids.digest("rehearsed token", call.key())).getLong());
    }

    private static JsonNode key(Call call) {
        var key = call.request().path("id").asText() + "." + Ids.hash("rehearsed key", call.key());
        return Json.object().put("key", key).put("hash", Ids.hash("hash of", key));
    }

    private static <T> T read(JsonNode json, Class<T> type) {
        return Objects.requireNonNull(Json.as(json, type));
    }

    /** An id like the vendor's, the same for each attempt of one step. */
    private static String id(String prefix, Call call) {
        return prefix + Ids.hash("rehearsed", call.operation(), call.key()).substring(0, 14);
    }

    private static JsonNode ai(Call call) {
        return switch (call.operation()) {
            case "generate" -> SchemaFiller.answer(call.request(), "rehearsed");
            case "turn" -> SimulatedTurns.answer(call.request(), "rehearsed");
            case "embed" ->
                Json.object()
                        .put("model", "rehearsed")
                        .set(
                                "embedding",
                                Json.of(WordVectors.of(
                                        call.request().path("text").asText())));
            default -> throw unknown(call);
        };
    }

    private Object checkout(Call call, Instant now) {
        var request = call.request();
        return switch (call.operation()) {
            case "hasPaymentMethod" -> account.hasDefault(call.request().asText());
            case StripeCheckout.ADDRESS -> "https://kontor.invalid";
            case StripeCheckout.CUSTOMER -> VirtualStripe.customer(request.asText());
            case StripeCheckout.CREATE ->
                account.create(id("cs_", call), read(request, StripeCheckout.NewSession.class), now);
            case StripeCheckout.LIST ->
                new StripeCheckout.Sessions(account.sessions(
                        read(request, StripeCheckout.Query.class).link(), now));
            case StripeRecords.DISPUTE -> account.findDispute(request.asText());
            case StripeRecords.DISPUTES -> account.disputes(read(request, StripeRecords.Range.class));
            case StripeRecords.REFUNDS -> account.refunds(read(request, StripeRecords.Range.class));
            case StripeRecords.REVERSALS -> account.reversals(request.asText());
            case StripeRecords.CHECKOUTS -> account.checkouts(read(request, StripeRecords.Range.class));
            case StripeCheckout.EXPIRE -> account.expire(request.asText(), now);
            case StripeCheckout.KEEP_METHOD -> account.keepMethod(request.asText());
            default -> throw unknown(call);
        };
    }

    private JsonNode stripe(Call call, Instant now) {
        return Json.of(
                switch (call.operation()) {
                    case "createPaymentIntent" ->
                        account.charge(id("pi_", call), read(call.request(), StripeApi.NewPaymentIntent.class), now);
                    case "createConnectedAccount" -> {
                        var wanted = read(call.request(), StripeApi.NewConnectedAccount.class);
                        yield new StripeApi.ConnectedAccount(id("acct_", call), wanted.email(), wanted.type());
                    }
                    case "createAccountLink" -> {
                        var wanted = read(call.request(), StripeApi.NewAccountLink.class);
                        yield new StripeApi.AccountLink(
                                "https://stripe.invalid/" + wanted.account(), START.plusSeconds(300));
                    }
                    case "accountStatus" ->
                        new StripeApi.AccountStatus(call.request().asText(), "active", "active", true, List.of());
                    case "paymentStatus", "refundStatus" ->
                        account.standing(call.request().asText(), now);
                    case "transfer" -> {
                        var wanted = read(call.request(), StripeApi.NewTransfer.class);
                        yield new StripeApi.Transfer(id("tr_", call), wanted.amount(), wanted.destination());
                    }
                    case "refund" ->
                        account.refund(id("re_", call), read(call.request(), StripeApi.NewRefund.class), now);
                    default -> checkout(call, now);
                });
    }

    private static JsonNode shippo(Call call) {
        return Json.of(
                switch (call.operation()) {
                    case "createShipment" ->
                        new ShippoApi.Shipment(
                                id("shp_", call),
                                id("TRACK", call),
                                "usps",
                                "https://shippo.invalid/" + id("label_", call) + ".pdf",
                                START.atOffset(ZoneOffset.UTC).toLocalDate().plusDays(3));
                    case "createReturnLabel" ->
                        new ShippoApi.ReturnLabel(
                                id("ret_", call),
                                id("RETURN", call),
                                "https://shippo.invalid/" + id("label_", call) + ".pdf");
                    default -> throw unknown(call);
                });
    }
}

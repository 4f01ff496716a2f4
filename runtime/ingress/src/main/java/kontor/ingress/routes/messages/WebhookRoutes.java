package kontor.ingress.routes.messages;

import io.helidon.http.HeaderNames;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import kontor.ingress.bodies.Bodies.AnyObject;
import kontor.ingress.bodies.MessageBodies.Accepted;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.Limits;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Admission.Inbound;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.WebhookWords;
import kontor.kernel.port.Futures;
import kontor.kernel.webhook.IncomingWebhook;
import kontor.kernel.webhook.IncomingWebhook.Verified;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** {@code POST /webhooks/{name}}: incoming webhooks, authenticated by the provider's signature instead of a key. */
public final class WebhookRoutes {
    /** A body may be larger than its message: it may be indented, and is stored compressed. */
    private static final int MAX_BODY_BYTES = 4 * Limits.MESSAGE;

    private final ApiContext context;
    private final Map<String, IncomingWebhook> webhooks;
    private final HeaderFilter headerFilter = new HeaderFilter(List.of(HeaderFilter.ANY));

    public WebhookRoutes(ApiContext context, Map<String, IncomingWebhook> webhooks) {
        this.context = context;
        this.webhooks = WebhookWords.receives(context.model()) ? webhooks : Map.of();
    }

    public List<Route> routes() {
        var doc = new Route.Doc(
                "Accepts a provider's signed webhook, without a key; 200 if it is a duplicate",
                List.of(),
                AnyObject.class,
                202,
                Accepted.class);
        return List.of(Route.of("POST", "/webhooks/{name}", doc, this::receive).needs(RequiredAccess.NO_CREDENTIAL));
    }

    private Reply receive(Call call) {
        var name = call.variable("name");
        var webhook = webhooks.get(name);
        if (webhook == null) {
            // The other names are not suggested, because the caller is not authenticated.
            throw new KontorException(
                    Code.NOT_FOUND, "there is no webhook '" + name + "'; configure it under kontor.webhooks");
        }
        var bytes = call.body(MAX_BODY_BYTES);
        if (webhook.isProbe(bytes)) {
            return Reply.empty(200);
        }
        var now = context.clock().instant();
        var verified = webhook.verify(header -> call.header(HeaderNames.create(header)), bytes, now);
        if (verified.challenge() != null) {
            return Reply.json(200, Json.object().put("challenge", verified.challenge()));
        }
        var data = Json.object().put("name", name).put("id", verified.id()).put("type", verified.type());
        data.set("headers", headerFilter.apply(call.headers()).without(webhook.secretHeaders()));
        data.set("body", verified.body());
        if (!RawBodies.add(data, bytes)) {
            throw new KontorException(
                    Code.BODY_TOO_LARGE,
                    "the webhook has " + bytes.length + " bytes; its parsed body and its compressed bytes together"
                            + " may have " + Limits.MESSAGE + ". Have the provider send fewer fields");
        }
        var id = firstId(name, verified, now);
        var inbound = new Inbound(
                id,
                IncomingWebhook.SOURCE + name,
                IncomingWebhook.RECEIVED,
                null,
                now,
                data.put("id", id),
                "",
                "webhook:" + name);
        // The id alone decides: a provider's retry has another time and signature, and may have another body.
        var message = Admission.admitInternal(context.model(), inbound).identifiedBy(Ids.hash(id));
        var admitted = context.submitter().submit(message, Duration.ZERO, false);
        return webhook.emptyAnswer()
                ? Reply.empty(200)
                : Reply.json(admitted.duplicate() ? 200 : 202, Accepted.of(admitted));
    }

    /**
     * Returns the id under which this content was first received. If the id is not signed, anyone who has seen a
     * request can replay it under another id. So the signed content is stored first, with its id, and keeps that id.
     * After a crash between the two messages, the provider's retry adds the second.
     */
    private String firstId(String name, Verified verified, Instant now) {
        var hash = verified.contentHash();
        if (hash == null) {
            return verified.id();
        }
        var source = IncomingWebhook.SOURCE + name + ":content";
        var data = Json.object().put("name", name).put("id", verified.id());
        var seen = Message.of(hash, source, IncomingWebhook.SEEN, hash, now, data, hash);
        if (!context.submitter().submit(seen, Duration.ZERO, false).duplicate()) {
            return verified.id();
        }
        return Futures.await(context.store().message(source, hash))
                .map(first -> first.message().data().path("id").asText())
                .orElse(verified.id());
    }
}

package kontor.ingress.routes.messages;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.HeaderNames;
import java.io.ByteArrayInputStream;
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
import kontor.kernel.file.NewFile;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Admission.Inbound;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.WebhookWords;
import kontor.kernel.port.Futures;
import kontor.kernel.rate.LogLimit;
import kontor.kernel.webhook.IncomingWebhook;
import kontor.kernel.webhook.IncomingWebhook.Verified;
import kontor.sdk.KontorException;
import kontor.sdk.RawBody;
import kontor.sdk.spi.Code;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code POST /webhooks/{name}}: incoming webhooks, authenticated by the provider's signature instead of a key. */
public final class WebhookRoutes {
    /** A body may be larger than its message: it may be indented, and is stored compressed. */
    private static final int MAX_INLINE_BYTES = 4 * Limits.MESSAGE;

    private static final Logger LOG = LoggerFactory.getLogger(WebhookRoutes.class);

    private final ApiContext context;
    private final Map<String, IncomingWebhook> webhooks;
    private final LargeWebhooks large;
    private final LogLimit repeatedBodies = new LogLimit(Duration.ofMinutes(1));
    private final HeaderFilter headerFilter = new HeaderFilter(List.of(HeaderFilter.ANY));

    public WebhookRoutes(ApiContext context, Map<String, IncomingWebhook> webhooks, LargeWebhooks large) {
        this.large = large;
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
        var check = new Route.Doc("Answers a provider that checks the address", List.of(), null, 200, null);
        return List.of(
                Route.of("POST", "/webhooks/{name}", doc, this::receive).needs(RequiredAccess.NO_CREDENTIAL),
                Route.of("GET", "/webhooks/{name}", check, this::check).needs(RequiredAccess.NO_CREDENTIAL));
    }

    private IncomingWebhook webhook(Call call) {
        var name = call.variable("name");
        var webhook = webhooks.get(name);
        if (webhook == null) {
            // The other names are not suggested, because the caller is not authenticated.
            throw new KontorException(
                    Code.NOT_FOUND, "there is no webhook '" + name + "'; configure it under kontor.webhooks");
        }
        return webhook;
    }

    // Meta, WebSub and Dropbox want their challenge back. It proves only that this address takes webhooks, and lets no
    // event in.
    private Reply check(Call call) {
        webhook(call);
        var query = call.query().joined();
        return Reply.text(
                        200,
                        "text/plain; charset=utf-8",
                        query.getOrDefault("hub.challenge", query.getOrDefault("challenge", "")))
                .with(HeaderNames.create("X-Content-Type-Options"), "nosniff");
    }

    private Reply receive(Call call) {
        var name = call.variable("name");
        var webhook = webhook(call);
        try {
            return large.receive(call, bytes -> receive(call, name, webhook, bytes));
        } catch (KontorException refusal) {
            // Some providers never send an event again, and nobody else sees the answer.
            if (Code.statusOf(refusal.code()) == Code.BODY_TOO_LARGE.status()
                    || Code.NO_PLACE_FOR_FILES.is(refusal.code())) {
                LOG.warn("a request to the webhook '{}' was refused: {}", name, refusal.toString());
            }
            throw refusal;
        }
    }

    private Reply receive(Call call, String name, IncomingWebhook webhook, byte[] bytes) {
        if (webhook.isProbe(bytes)) {
            return Reply.empty(200);
        }
        var now = context.clock().instant();
        var verified = webhook.verify(header -> call.header(HeaderNames.create(header)), bytes, now);
        if (verified.challenge() != null) {
            return Reply.json(200, Json.object().put("challenge", verified.challenge()));
        }
        var data = Json.object().put("name", name).put("id", verified.id()).put("type", verified.type());
        data.set(
                "headers",
                headerFilter
                        .apply(call.headers())
                        .<ObjectNode>without(webhook.secretHeaders())
                        .without("content-encoding"));
        data.set("body", verified.body());
        if (bytes.length > MAX_INLINE_BYTES || !RawBodies.add(data, bytes)) {
            data.set("body", LargeWebhooks.part(verified.body()));
            data.set(RawBodies.RAW, Json.of(stored(name, verified, bytes)));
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
        if (admitted.duplicate() && !id.equals(verified.id()) && repeatedBodies.allows(name, now)) {
            LOG.warn(
                    "{} the webhook '{}' has dropped '{}' as a replay, because it has the same body as '{}'. If the provider sends"
                            + " distinct events with equal bodies, set kontor.webhooks.{}.same-body = new. This is logged at most once a minute",
                    Code.WEBHOOK_BODY_REPEATED,
                    name,
                    verified.id(),
                    id,
                    name);
        }
        return webhook.emptyAnswer()
                ? Reply.empty(200)
                : Reply.json(admitted.duplicate() ? 200 : 202, Accepted.of(admitted));
    }

    // Without the declared type: a signed body is never refused for that.
    private RawBody stored(String name, Verified verified, byte[] bytes) {
        var file = new NewFile(name, "", Ids.hash(IncomingWebhook.SOURCE + name, verified.id()), null);
        return new RawBody(
                RawBody.Encoding.FILE,
                context.files().put(file, new ByteArrayInputStream(bytes)).id());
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

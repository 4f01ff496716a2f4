package kontor.ingress.routes.messages;

import static kontor.ingress.routes.JsonMembers.missing;
import static kontor.ingress.routes.JsonMembers.required;
import static kontor.ingress.routes.JsonMembers.text;
import static kontor.ingress.routes.messages.EventAttributes.source;
import static kontor.ingress.routes.messages.EventAttributes.subject;
import static kontor.ingress.routes.messages.EventAttributes.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import kontor.ingress.IngressSettings.Limits;
import kontor.ingress.http.Call;
import kontor.ingress.http.HeaderText;
import kontor.ingress.http.MediaType;
import kontor.ingress.http.UrlPaths;
import kontor.ingress.routes.IdGenerator;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Admission.Inbound;
import kontor.kernel.message.Message;
import kontor.kernel.message.Refusal;
import kontor.kernel.message.TraceContext;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.Nearest;
import kontor.kernel.port.Tracing;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Parses a {@code POST /events}: the plain form, or CloudEvents 1.0 in structured, binary or batched mode
 * (<a href="https://github.com/cloudevents/spec/blob/v1.0.2/cloudevents/bindings/http-protocol-binding.md">HTTP
 * binding</a>). Extension attributes are accepted and dropped, except for {@code traceparent} and {@code tracestate}.
 */
final class EventReader {
    private static final List<String> PLAIN = List.of("type", "data", "id", "subject", "time", "source");
    private static final HeaderName CE_VERSION = HeaderNames.create("ce-specversion");
    private static final HeaderName CE_TYPE = HeaderNames.create("ce-type");
    private static final HeaderName CE_ID = HeaderNames.create("ce-id");
    private static final HeaderName CE_SOURCE = HeaderNames.create("ce-source");
    private static final HeaderName CE_SUBJECT = HeaderNames.create("ce-subject");
    private static final HeaderName CE_TIME = HeaderNames.create("ce-time");
    private static final HeaderName CE_TRACEPARENT = HeaderNames.create("ce-" + Tracing.HEADER);
    private static final HeaderName CE_TRACESTATE = HeaderNames.create("ce-" + Tracing.STATE);

    private final Limits limits;
    private final InstantSource clock;
    private final IdGenerator ids;

    EventReader(Limits limits, InstantSource clock, IdGenerator ids) {
        this.limits = limits;
        this.clock = clock;
        this.ids = ids;
    }

    /** The events of one request. */
    record PostedEvents(List<Inbound> events, Form form) {}

    /** The form of a request. */
    enum Form {
        /** One event, whose id was generated here. */
        FRESH,
        /** One event with an id from the caller. */
        SINGLE,
        /** A list of events; the response is a list too. */
        BATCH
    }

    /**
     * Parses a request and passes each event to the consumer. For a batch, the consumer's refusals are reported
     * together with the parser's.
     */
    PostedEvents read(Call call, Consumer<Inbound> consumer) {
        var posted = parse(call, consumer);
        if (posted.form() != Form.BATCH) {
            posted.events().forEach(consumer);
        }
        return posted;
    }

    private PostedEvents parse(Call call, Consumer<Inbound> consumer) {
        var media = MediaType.of(call);
        if (media.type().equals(MediaType.BATCH)) {
            return new PostedEvents(batch(call, consumer), Form.BATCH);
        }
        var binary = !media.type().equals(MediaType.STRUCTURED)
                && (call.headers().contains(CE_VERSION) || call.headers().contains(CE_TYPE));
        var body = call.jsonBytes(Admission.MAX_DATA + limits.envelope());
        if (binary) {
            return new PostedEvents(List.of(binary(call, body)), Form.SINGLE);
        }
        var node = Json.parseWhole(body);
        if (!(node instanceof ObjectNode object)) {
            throw Refusal.at(
                    Code.BODY_MISFIT,
                    "",
                    node.isArray()
                            ? "expected one event; send several as " + MediaType.BATCH
                            : "expected an object: {\"type\": ..., \"data\": {...}}");
        }
        return media.type().equals(MediaType.STRUCTURED) || object.has("specversion")
                ? new PostedEvents(List.of(structured(call, object, "")), Form.SINGLE)
                : plain(call, object);
    }

    // --- plain

    private PostedEvents plain(Call call, ObjectNode event) {
        for (var member : event.properties()) {
            if (!PLAIN.contains(member.getKey())) {
                throw Refusal.at(
                        Code.BODY_MISFIT,
                        "/" + Fit.escape(member.getKey()),
                        "unknown member; "
                                + Nearest.hint(member.getKey(), PLAIN, "an event has " + String.join(", ", PLAIN)));
            }
        }
        var own = text(event, "id", "");
        var id = own == null ? call.idempotencyKey() : own;
        var source = text(event, "source", "");
        var inbound = new Inbound(
                id == null ? ids.next() : id,
                source == null ? own == null ? call.source(Message.EVENTS) : Message.EVENTS : source(source, ""),
                required(event, "type", ""),
                subject(text(event, "subject", ""), ""),
                time(text(event, "time", ""), "", clock),
                dataOf(event.get("data")),
                "/data",
                call.by(),
                call.traceparent());
        return new PostedEvents(List.of(inbound), id == null ? Form.FRESH : Form.SINGLE);
    }

    // A missing payload counts as an empty one, so that each missing field is reported.
    private static JsonNode dataOf(@Nullable JsonNode data) {
        return data == null || data.isNull() ? Json.object() : data;
    }

    // --- CloudEvents

    private Inbound structured(Call call, ObjectNode event, String at) {
        var version = required(event, "specversion", at);
        if (!version.equals("1.0")) {
            throw Refusal.at(Code.BODY_MISFIT, at + "/specversion", "expected 1.0, got " + version);
        }
        var id = text(event, "id", at);
        return new Inbound(
                id == null ? idFromKey(call, at) : id,
                source(required(event, "source", at), at),
                required(event, "type", at),
                subject(text(event, "subject", at), at),
                time(text(event, "time", at), at, clock),
                data(event, at),
                at + "/data",
                call.by(),
                traceparent(
                        call,
                        event.path(Tracing.HEADER).textValue(),
                        event.path(Tracing.STATE).textValue()));
    }

    private static String idFromKey(Call call, String at) {
        var key = at.isEmpty() ? call.idempotencyKey() : null;
        if (key == null) {
            throw missing(at + "/id");
        }
        return key;
    }

    private static JsonNode data(ObjectNode event, String at) {
        var type = text(event, "datacontenttype", at);
        if (type != null && !MediaType.parse(type).isJson()) {
            throw Refusal.at(Code.BODY_MISFIT, at + "/datacontenttype", "expected application/json, got " + type);
        }
        var base64 = text(event, "data_base64", at);
        if (base64 == null) {
            return dataOf(event.get("data"));
        }
        if (event.hasNonNull("data")) {
            throw Refusal.at(Code.BODY_MISFIT, at + "/data_base64", "given together with data; give one of the two");
        }
        try {
            return dataOf(Json.parseWhole(Base64.getDecoder().decode(base64)));
        } catch (IllegalArgumentException | KontorException e) {
            throw Refusal.at(Code.BODY_MISFIT, at + "/data_base64", "expected JSON in Base64");
        }
    }

    private Inbound binary(Call call, byte[] body) {
        var version = attribute(call, CE_VERSION);
        if (version == null || !version.equals("1.0")) {
            throw Refusal.at(
                    Code.BODY_MISFIT, "/specversion", "expected the header ce-specversion: 1.0, got " + version);
        }
        var id = attribute(call, CE_ID);
        return new Inbound(
                id == null ? idFromKey(call, "") : id,
                source(header(call, CE_SOURCE, "/source"), ""),
                header(call, CE_TYPE, "/type"),
                subject(attribute(call, CE_SUBJECT), ""),
                time(attribute(call, CE_TIME), "", clock),
                body.length == 0 ? Json.object() : dataOf(Json.parseWhole(body)),
                "/data",
                call.by(),
                traceparent(call, call.header(CE_TRACEPARENT), call.header(CE_TRACESTATE)));
    }

    // The extension has the trace in which the event began; the header may be from an intermediary.
    private static @Nullable String traceparent(Call call, @Nullable String extension, @Nullable String state) {
        return extension == null || TraceContext.parse(extension) == null
                ? call.traceparent()
                : TraceContext.said(extension, state);
    }

    private static String header(Call call, HeaderName name, String pointer) {
        var value = attribute(call, name);
        if (value == null) {
            throw Refusal.at(Code.BODY_MISFIT, pointer, "the header " + name.lowerCase() + " is missing");
        }
        return value;
    }

    // Attributes may be quoted, and their non-ASCII characters are percent-encoded.
    private static @Nullable String attribute(Call call, HeaderName name) {
        var value = call.header(name);
        if (value == null || value.isBlank()) {
            return null;
        }
        var quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        var plain = quoted
                ? value.substring(1, value.length() - 1).replace("\\\"", "\"").replace("\\\\", "\\")
                : value;
        return HeaderText.requireIntact(
                name.defaultCase(), plain.indexOf('%') < 0 ? plain : UrlPaths.decodeMixed(plain));
    }

    // --- batch

    private List<Inbound> batch(Call call, Consumer<Inbound> consumer) {
        var list = Json.parseWhole(call.jsonBytes(limits.batchBytes()));
        if (!list.isArray()) {
            throw Refusal.at(Code.BODY_MISFIT, "", "expected a list of CloudEvents");
        }
        if (list.size() > limits.batchEvents()) {
            throw Refusal.at(
                    Code.BODY_TOO_LARGE,
                    "",
                    "the batch holds " + list.size() + " events; at most " + limits.batchEvents() + " are accepted");
        }
        var events = new ArrayList<Inbound>(list.size());
        var refusals = new BatchRefusals();
        for (int i = 0; i < list.size(); i++) {
            var at = "/" + i;
            var node = list.get(i);
            refusals.collect(i, () -> {
                if (!(node instanceof ObjectNode event)) {
                    throw Refusal.at(Code.BODY_MISFIT, at, "expected a CloudEvent, an object");
                }
                var inbound = structured(call, event, at);
                consumer.accept(inbound);
                events.add(inbound);
            });
        }
        refusals.throwIfAny();
        return events;
    }
}

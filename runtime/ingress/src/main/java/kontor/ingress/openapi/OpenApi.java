package kontor.ingress.openapi;

import static kontor.ingress.bodies.Schema.NOUN;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import kontor.ingress.bodies.FileBodies;
import kontor.ingress.bodies.MessageBodies.Accepted;
import kontor.ingress.bodies.MessageBodies.Done;
import kontor.ingress.bodies.MessageBodies.Incomplete;
import kontor.ingress.bodies.ModelBodies.AboutEntity;
import kontor.ingress.bodies.ModelBodies.CloudEvent;
import kontor.ingress.bodies.ModelBodies.Event;
import kontor.ingress.http.MediaType;
import kontor.ingress.http.Parameter;
import kontor.ingress.http.Problems;
import kontor.ingress.http.Reply;
import kontor.ingress.http.Route;
import kontor.ingress.routes.BuiltIns;
import kontor.kernel.access.Rights;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.VerbModel;

/** Builds the OpenAPI 3.1 document: every route, with the business's own nouns and verbs. */
final class OpenApi {
    private static final List<String> METHODS = List.of("get", "put", "post", "delete", "patch");
    private static final String VERB = "{verb}";
    private static final String REST = "...}";

    private final Model model;
    private final boolean open;
    private final Rights rights;
    private final ObjectNode schemas = Json.object();
    private final VerbSchemas verbs;

    /** Describes only the calls that these rights allow. */
    OpenApi(Model model, boolean open, Rights rights) {
        this.rights = rights;
        this.model = model;
        this.open = open;
        this.verbs = new VerbSchemas(model, schemas);
    }

    ObjectNode document(List<Route> routes) {
        var document = Json.object().put("openapi", "3.1.0");
        document.putObject("info")
                .put("title", "Kontor")
                .put("version", "1")
                .put("description", "Businesses: " + String.join(", ", BuiltIns.businesses(model)));
        // Relative, because a node does not know the address at which a proxy serves it.
        document.putArray("servers").addObject().put("url", "/");
        var paths = document.putObject("paths");
        schemas.setAll(new OpenApiSchemas(model, rights).all(routes));
        for (var route : routes) {
            if (route.pattern().endsWith(VERB)) {
                verbPaths(paths, route);
                continue;
            }
            for (var noun : nouns(route)) {
                if (route.access().isMetBy(rights, noun)) {
                    path(paths, route, noun);
                }
            }
        }
        var components = document.putObject("components");
        components.set("schemas", schemas);
        components
                .putObject("securitySchemes")
                .putObject("key")
                .put("type", "http")
                .put("scheme", "bearer");
        var security = document.putArray("security");
        security.addObject().putArray("key");
        if (open) {
            security.addObject();
        }
        return document;
    }

    // A route with a noun variable is listed once per noun, so that its requests and responses have a schema.
    private List<String> nouns(Route route) {
        return route.pattern().contains(NOUN)
                ? BuiltIns.nouns(model).stream().map(NounModel::name).toList()
                : List.of("");
    }

    // Likewise once per verb.
    private void verbPaths(ObjectNode paths, Route route) {
        for (var verb : BuiltIns.verbs(model)) {
            if (OpenApiSchemas.maySend(rights, verb)) {
                var path = route.pattern().replace(VERB, verb.name());
                var operation = operation("post", path, route, "").put("summary", "Sends " + verb.name());
                paths.putObject(path).set("post", typed(operation, Schemas.ref(verb.name()), rights.asSent(verb)));
            }
        }
    }

    private ObjectNode typed(ObjectNode operation, ObjectNode body, VerbModel verb) {
        operation.withObject("/requestBody/content").putObject(Reply.JSON).set("schema", body);
        operation.withObject("/responses/200/content").putObject(Reply.JSON).set("schema", verbs.done(verb));
        var accepted = operation.withObject("/responses").putObject("202");
        accepted.put("description", "Accepted; its runs may not be done")
                .putObject("content")
                .set(Reply.JSON, schema(Accepted.class, ""));
        return operation;
    }

    /** Returns the verb of a route such as {@code /db/Task/{id}/complete}. */
    private VerbModel verbOf(Route route) {
        var parts = List.of(route.pattern().split("/", -1));
        return Objects.requireNonNull(model.verb(parts.get(2) + "." + parts.getLast()));
    }

    private void path(ObjectNode paths, Route route, String noun) {
        var path = route.pattern().replace(NOUN, noun).replace(REST, "}");
        var methods =
                route.method().equals("*") ? METHODS : List.of(route.method().toLowerCase(Locale.ROOT));
        for (var method : methods) {
            var item = paths.withObjectProperty(path);
            if (!item.has(method)) {
                item.set(method, operation(method, path, route, noun));
            }
        }
    }

    private ObjectNode operation(String method, String path, Route route, String noun) {
        var doc = route.doc();
        var operation = Json.object()
                .put(
                        "operationId",
                        method + path.replaceAll("[^A-Za-z0-9]+", "_").replaceAll("_$", ""))
                .put("summary", doc.summary());
        operation.putArray("tags").add(noun.isEmpty() ? tag(path) : noun);
        var parameters = parameters(path, doc.parameters());
        if (!parameters.isEmpty()) {
            operation.set("parameters", parameters);
        }
        if (doc.body() != null && !method.equals("get") && !method.equals("delete")) {
            operation.set("requestBody", body(doc.body(), noun));
        }
        operation.set("responses", responses(doc, noun));
        if (doc.body() == AboutEntity.class) {
            var verb = rights.asSent(verbOf(route));
            return typed(operation, verbs.about(verb), verb);
        }
        return operation;
    }

    private static String tag(String path) {
        var first = path.split("/", -1)[1];
        return first.isEmpty() ? "page" : first.replaceAll("\\..*", "");
    }

    private static ArrayNode parameters(String path, List<String> names) {
        var all = (ArrayNode) Json.of(List.of());
        for (var part : path.split("/", -1)) {
            if (part.startsWith("{")) {
                all.addObject()
                        .put("name", part.substring(1, part.length() - 1))
                        .put("in", "path")
                        .put("required", true)
                        .set("schema", Schemas.typed("string"));
            }
        }
        for (var name : names) {
            var known = Parameter.of(name);
            all.addObject()
                    .put("name", Parameter.nameOf(name))
                    .put("in", known.in())
                    .put("description", known.description())
                    .set("schema", Schemas.typed(known.schema()));
        }
        return all;
    }

    private static ObjectNode body(Class<?> type, String noun) {
        var body = Json.object().put("required", true);
        var content = content(type, noun);
        body.set("content", content);
        if (type == Event.class) {
            content.set(MediaType.STRUCTURED, schema(CloudEvent.class, noun));
            content.set(MediaType.BATCH, Json.object().set("schema", Schemas.ref(OpenApiSchemas.BATCH)));
        }
        return body;
    }

    private static ObjectNode responses(Route.Doc doc, String noun) {
        var responses = Json.object();
        var success = responses.putObject(Integer.toString(doc.status())).put("description", doc.summary());
        if (doc.response() != null) {
            success.set("content", content(doc.response(), noun));
        }
        if (doc.parameters().contains("Prefer") && doc.status() == 202) {
            responses
                    .putObject("200")
                    .put("description", "All runs are done")
                    .putObject("content")
                    .set(Reply.JSON, schema(Done.class, noun));
        }
        if (doc.parameters().contains("Prefer") && doc.status() == 204) {
            responses
                    .putObject("202")
                    .put("description", "Accepted, but not complete; repeat the request")
                    .putObject("content")
                    .set(Reply.JSON, schema(Incomplete.class, noun));
        }
        responses
                .putObject("default")
                .put("description", "A problem (RFC 9457)")
                .putObject("content")
                .set(Problems.TYPE, schema(Problems.Body.class, noun));
        return responses;
    }

    private static ObjectNode content(Class<?> type, String noun) {
        return type == FileBodies.Bytes.class
                ? Json.object()
                        .set(
                                "application/octet-stream",
                                Json.object()
                                        .set("schema", Schemas.typed("string").put("format", "binary")))
                : Json.object().set(Reply.JSON, schema(type, noun));
    }

    private static ObjectNode schema(Class<?> type, String noun) {
        return Json.object().set("schema", Schemas.ref(RecordSchemas.name(type, noun)));
    }
}

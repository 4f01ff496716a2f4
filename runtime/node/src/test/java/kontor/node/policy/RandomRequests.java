package kontor.node.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import kontor.kernel.model.Json;

/** Draws requests for every operation that a node's OpenAPI document and its list of MCP tools name. */
final class RandomRequests {
    /** Stands for a file of the other tenant, whose id differs between nodes. */
    static final String FOREIGN_FILE = "file_" + "f".repeat(32);

    private static final List<String> FIELDS = List.of(
            "id",
            "organiser",
            "title",
            "published",
            "left",
            "margin",
            "notes",
            "slug",
            "venue",
            "buyer",
            "seats",
            "address",
            "name",
            "guests",
            "gate",
            "credit",
            "email",
            "assignee",
            "version");
    private static final List<String> OPERATORS =
            List.of("$eq", "$ne", "$gt", "$lte", "$startsWith", "$contains", "$matches");
    private static final List<String> TEXTS =
            List.of("jazz", "rock", "ada", "bob", "SECRET", "SECRET-3", "a", "N", "z");

    private final Random random;
    private final JsonNode document;
    private int drawn;

    /** A request; {@code operation} names its route or tool. */
    record Request(String operation, String method, String path, String body, List<String> headers) {
        boolean isStream() {
            return operation.startsWith("LIVE") || path.startsWith("/events/stream");
        }
    }

    RandomRequests(Random random, JsonNode document) {
        this.random = random;
        this.document = document;
    }

    private <T> T one(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    List<Request> ofRoutes() {
        var requests = new ArrayList<Request>();
        // Few drawn changes and sums are valid, so whether one succeeded would depend on the number of routes.
        requests.add(new Request("GET /sums/Booking", "GET", "/sums/Booking?sum=seats", "", List.of()));
        requests.add(new Request("PATCH /db/Show/{id}", "PATCH", "/db/Show/a0", "{\"margin\":1}", List.of()));
        document.path("paths")
                .properties()
                .forEach(path -> path.getValue()
                        .properties()
                        .forEach(method -> requests.add(
                                request(method.getKey().toUpperCase(Locale.ROOT), path.getKey(), method.getValue()))));
        requests.addAll(requests.stream()
                .filter(request -> request.operation().matches("GET /(db|sums)/\\w+(/count|/\\{id})?"))
                .map(request -> new Request("LIVE " + request.operation(), "GET", request.path(), "", List.of()))
                .toList());
        requests.add(new Request("GET /openapi.json", "GET", "/openapi.json", "", List.of()));
        requests.addAll(ofScreens());
        return requests;
    }

    /** Chance alone would seldom draw these in a form that succeeds. The caller's bookings also refer to the other tenant's shows. */
    private List<Request> ofScreens() {
        var expanded = "/db/Booking?expand=" + one(List.of("show", "show,buyer", "show.venue", "show.organiser"));
        var test = one(List.of(
                "'show.left':{'$gt':#}",
                "'show.margin':{'$not':{'$lte':#}}",
                "'show.id':null",
                "'show.title':{'$words':'3 secre'}"));
        var where = Ticketing.where("{" + test.replace("#", Integer.toString(random.nextInt(100))) + "}");
        var through = one(List.of("/db/Booking", "/db/Booking/count", "/sums/Booking")) + where;
        var sums = one(List.of("/sums/Booking?sum=seats,version&by=show,buyer", "/sums/Show?sum=left,margin&by=title"));
        return List.of(
                new Request("expansion", "GET", expanded, "", List.of()),
                new Request("condition through a reference", "GET", through, "", List.of()),
                new Request("LIVE sums", "GET", sums, "", List.of()),
                new Request(
                        "LIVE shared stream",
                        "POST",
                        "/live",
                        "{'queries':{'q':'" + one(List.of(expanded, through, sums)) + "'}}",
                        List.of()));
    }

    List<Request> ofTools(JsonNode tools) {
        var calls = tools.valueStream().map(tool -> {
            var name = tool.path("name").asText();
            var arguments = value(
                    tool.path("inputSchema"),
                    "",
                    name.endsWith("hold") || name.endsWith("drop") || name.endsWith("sum"));
            return mcp(name, "tools/call", Json.object().put("name", name).set("arguments", arguments));
        });
        return Stream.concat(calls, Stream.of(mcp("tools/list", "tools/list", Json.object())))
                .toList();
    }

    private static Request mcp(String operation, String method, JsonNode parameters) {
        var body = Json.object()
                .put("jsonrpc", "2.0")
                .put("id", 1)
                .put("method", method)
                .set("params", parameters);
        return new Request("MCP " + operation, "POST", "/mcp", Json.text(body), List.of());
    }

    private Request request(String method, String pattern, JsonNode operation) {
        // A creation, and a verb whose subject may be new, reveal by design that an id is taken.
        var creates = method.equals("POST") && pattern.matches("/db/\\w+(/id)?(/\\{id})?|.*(hold|drop|sum)|/events");
        var path = pattern.replaceAll("\\{\\w+}", pattern.startsWith("/files") ? FOREIGN_FILE : id(creates));
        var query = new ArrayList<String>();
        var headers = new ArrayList<>(List.of("Prefer", "wait=30"));
        for (var parameter : operation.path("parameters")) {
            var name = parameter.path("name").asText();
            var value = value(parameter.path("schema"), name, creates);
            if (parameter.path("in").asText().equals("query") && random.nextInt(name.equals("where") ? 2 : 4) == 0) {
                query.add(name + "="
                        + URLEncoder.encode(
                                value.isTextual() ? value.asText() : Json.text(value), StandardCharsets.UTF_8));
            } else if (name.equals("If-Match") && random.nextInt(4) == 0) {
                headers.addAll(List.of(name, "\"" + (1 + random.nextInt(3)) + "\""));
            } else if (name.equals("Idempotency-Key") && random.nextInt(4) == 0) {
                headers.addAll(List.of(name, "key" + random.nextInt(20)));
            }
        }
        var schema = operation.at("/requestBody/content/application~1json/schema");
        var body = schema.isMissingNode() ? Json.object() : value(schema, "", creates);
        if (body instanceof ObjectNode object && pattern.contains("{id}")) {
            object.remove("id");
        }
        return new Request(
                method + " " + pattern,
                method,
                path + (query.isEmpty() ? "" : "?" + String.join("&", query)),
                method.equals("GET") ? "" : Json.text(body),
                headers);
    }

    /** Ids with a are the caller's, those with p are the other tenant's published shows, and those with b may be its other rows. */
    private String id(boolean creates) {
        return creates
                ? random.nextBoolean() ? "a" + random.nextInt(TwoTenants.ROWS) : "new" + drawn++
                : one(List.of("a", "b", "b", "p")) + random.nextInt(TwoTenants.ROWS);
    }

    private JsonNode value(JsonNode schema, String name, boolean creates) {
        return switch (name) {
            case "id" -> Json.of(id(creates));
            case "show", "venue" -> Json.of(id(false));
            case "where" -> condition(2);
            case "sort" -> Json.of(one(List.of("", "-")) + one(FIELDS));
            case "sum" -> Json.of(one(List.of("margin", "left", "seats")));
            case "by", "columns", "expand" -> Json.of(one(FIELDS));
            case "cursor" -> Json.of(random.nextBoolean() ? "1" : (1 + random.nextInt(2)) + "." + id(false));
            case "at" -> Json.of("2999-01-01T00:00:00Z");
            case "slug", "_id" -> Json.of("new" + drawn++);
            case "poster", "contract", "photo" -> Json.of(random.nextInt(4) == 0 ? FOREIGN_FILE : null);
            case "organiser" -> Json.of(one(List.of("jazz", "jazz", "jazz", "rock")));
            case "buyer" -> Json.of(one(List.of("a0", "a0", "a0", "b0")));
            default -> bySchema(schema, creates);
        };
    }

    private JsonNode bySchema(JsonNode schema, boolean creates) {
        var choices = schema.has("anyOf") ? schema.get("anyOf") : schema.path("oneOf");
        if (schema.has("$ref")) {
            return bySchema(document.at(schema.get("$ref").asText().substring(1)), creates);
        }
        if (schema.has("const") || schema.has("enum")) {
            return schema.has("const")
                    ? schema.get("const")
                    : one(schema.get("enum").valueStream().toList());
        }
        if (!choices.isEmpty() && !schema.has("properties")) {
            return bySchema(
                    schema.has("anyOf")
                            ? choices.get(0)
                            : one(choices.valueStream().toList()),
                    creates);
        }
        return switch (schema.path("type").isArray()
                ? schema.at("/type/0").asText()
                : schema.path("type").asText()) {
            case "object" -> object(schema, creates);
            case "array" -> Json.list().add(bySchema(schema.path("items"), creates));
            case "integer", "number" -> Json.of(1 + random.nextInt(3));
            case "boolean" -> Json.of(random.nextBoolean());
            default -> Json.of(one(TEXTS).replace("SECRET", "secret"));
        };
    }

    private JsonNode object(JsonNode schema, boolean creates) {
        var required =
                schema.path("required").valueStream().map(JsonNode::asText).toList();
        var object = Json.object();
        for (var property : schema.path("properties").properties()) {
            var name = property.getKey();
            // A generated id would differ between the nodes, and so would the order of rows.
            if (required.contains(name) || name.equals("id") || name.equals("text") || random.nextInt(4) == 0) {
                object.set(name, value(property.getValue(), name, creates));
            }
        }
        return object;
    }

    private JsonNode condition(int depth) {
        if (depth > 0 && random.nextInt(3) == 0) {
            return random.nextBoolean()
                    ? Json.object().set("$not", condition(depth - 1))
                    : Json.object()
                            .set(
                                    one(List.of("$or", "$and")),
                                    Json.list().add(condition(depth - 1)).add(condition(depth - 1)));
        }
        var field = one(FIELDS);
        var isNumber = List.of("left", "margin", "seats", "credit", "version").contains(field);
        var test = field.equals("published")
                ? Json.of(random.nextBoolean())
                : Json.object()
                        .set(
                                one(isNumber ? OPERATORS.subList(0, 4) : OPERATORS),
                                isNumber
                                        ? Json.of(random.nextInt(100))
                                        : Json.of(one(TEXTS).replace("SECRET", "SECRE")));
        return Json.object().set(field, test);
    }
}

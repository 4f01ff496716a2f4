package kontor.node.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import kontor.kernel.model.Json;

/** Checks replies against a node's OpenAPI document, in which it closes each object to undeclared members. */
final class PublishedSchemas {
    private final SchemaRegistry registry = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    private final JsonNode document;
    private final Set<String> unchecked = new TreeSet<>();

    PublishedSchemas(JsonNode document) {
        this.document = document;
        close(document.path("components"));
        document.path("paths").findValues("responses").stream()
                .flatMap(responses -> responses.findValuesAsText("$ref").stream())
                .forEach(ref -> unchecked.add(kind(ref)));
    }

    private static void close(JsonNode schema) {
        schema.forEach(PublishedSchemas::close);
        if (schema.has("properties") && schema.has("type") && !schema.has("additionalProperties")) {
            ((ObjectNode) schema).put("additionalProperties", false);
        }
    }

    // The rows of one noun stand for those of all.
    private static String kind(String ref) {
        return ref.substring(ref.lastIndexOf('.') + 1);
    }

    /** Returns the ways in which a reply differs from the schema of its route and status. */
    List<String> violations(String method, String route, int status, JsonNode reply) {
        var responses = document.path("paths")
                .path(route)
                .path(method.toLowerCase(Locale.ROOT))
                .path("responses");
        var ref = responses
                .path(status < 400 ? Integer.toString(status) : "default")
                .findPath("$ref")
                .asText();
        if (ref.isEmpty()) {
            return List.of("no schema is published");
        }
        unchecked.remove(kind(ref));
        var schema = Json.object().put("$ref", ref);
        schema.putObject("components").set("schemas", document.at("/components/schemas"));
        // As text, because the validator's trees are those of Jackson 3.
        return registry
                .getSchema(schema.toString(), InputFormat.JSON)
                .validate(reply.toString(), InputFormat.JSON)
                .stream()
                .map(String::valueOf)
                .toList();
    }

    /** Returns the schemas of replies against which nothing was checked. */
    Set<String> unchecked() {
        return unchecked;
    }
}

package kontor.ingress.mcp;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import kontor.kernel.access.Rights;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/**
 * A tool of the Model Context Protocol. It maps to a route of the API, so both have the same checks, limits and
 * results.
 *
 * @param description the definition that clients receive: name, title, description, {@code inputSchema}, annotations
 * @param request maps the arguments to the request
 * @param pointers maps a JSON pointer into the request to one into the arguments
 * @param offered whether the tool is listed for a caller with these rights
 */
record McpTool(
        ObjectNode description,
        Function<ObjectNode, Request> request,
        UnaryOperator<String> pointers,
        Predicate<Rights> offered) {
    String name() {
        return description.path("name").asText();
    }

    /** The names of its arguments. */
    List<String> arguments() {
        var names = new ArrayList<String>();
        description.at("/inputSchema/properties").fieldNames().forEachRemaining(names::add);
        return names;
    }

    /** Whether the tool only reads. Such a tool's request ignores unknown arguments, so they must be checked first. */
    boolean isReadOnly() {
        return description.at("/annotations/readOnlyHint").asBoolean();
    }

    /**
     * A request to the API.
     *
     * @param method GET or POST
     * @param path the decoded segments of the path
     * @param query the parameters of a GET
     * @param body the body of a POST
     */
    record Request(
            String method,
            List<String> path,
            Map<String, String> query,
            @Nullable JsonNode body) {
        /** Returns a GET with those of the named arguments that are present as its parameters. */
        static Request get(List<String> path, ObjectNode arguments, String... parameters) {
            var query = new LinkedHashMap<String, String>();
            for (var parameter : parameters) {
                var value = arguments.path(parameter);
                if (!value.isMissingNode() && !value.isNull()) {
                    query.put(parameter, value.isContainerNode() ? Json.text(value) : value.asText());
                }
            }
            return new Request("GET", path, query, null);
        }

        static Request post(List<String> path, JsonNode body) {
            return new Request("POST", path, Map.of(), body);
        }
    }
}

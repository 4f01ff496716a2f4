package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.text.Normalizer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;

/** Gives the arguments of tools names that every provider accepts. A Java name may have any letter, and any length. */
final class ArgumentNames {
    private static final Pattern PORTABLE = Pattern.compile("[A-Za-z0-9_.-]{1,64}");
    private static final int READABLE = 50;
    private static final int DISTINCT = 6;

    private ArgumentNames() {}

    static String portable(String name) {
        if (PORTABLE.matcher(name).matches()) {
            return name;
        }
        var plain = Normalizer.normalize(name.replace("ß", "ss"), Normalizer.Form.NFKD)
                .replaceAll("[^A-Za-z0-9_]", "");
        return plain.substring(0, Math.min(plain.length(), READABLE)) + "_"
                + Ids.hash(name).substring(0, DISTINCT);
    }

    static JsonNode forModel(JsonNode arguments) {
        return renamed(arguments, ArgumentNames::portable);
    }

    /** Gives the arguments of the model's calls the names that the tools have for them. */
    static ArrayNode restore(ArrayNode calls, JsonNode tools) {
        for (var call : calls) {
            for (var tool : tools) {
                if (tool.path("name").equals(call.path("tool"))
                        && call.path("arguments").isObject()) {
                    var names = tool.at("/parameters/properties")
                            .propertyStream()
                            .map(one -> one.getKey())
                            .toList();
                    ((ObjectNode) call)
                            .set(
                                    "arguments",
                                    renamed(
                                            call.get("arguments"),
                                            given -> names.stream()
                                                    .filter(name ->
                                                            portable(name).equals(given))
                                                    .findFirst()
                                                    .orElse(given)));
                }
            }
        }
        return calls;
    }

    private static JsonNode renamed(JsonNode arguments, UnaryOperator<String> naming) {
        var renamed = Json.object();
        arguments.properties().forEach(one -> renamed.set(naming.apply(one.getKey()), one.getValue()));
        return renamed;
    }
}

package kontor.kernel.where;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.words.Trigger;

/**
 * Where a store files a wait, so that a message finds it without reading the others. A message has one address for each
 * form, and can end only the waits at its addresses. Both components are stored: their computation must not change.
 *
 * @param form the names of all values that the wait demands, as a JSON list
 * @param digest a hash of the message type, the form and those values
 */
public record WaitAddress(String form, long digest) {
    /** The form of a wait that demands no value. */
    public static final String ANY = "[]";

    // No field has such a name.
    static final String SEEN = "$seen";

    /** The prefix of a field name whose entry is not an equality: the field must cross an edge. */
    static final String EDGE = "$edge ";

    /** Returns the address of a wait, in the names in which it is given. */
    public static WaitAddress of(String type, Map<String, String> wanted) {
        var values = values(wanted);
        return of(type, Json.text(Json.of(values.keySet())), values.values());
    }

    /** Returns the address of these values, which are in the order of the form's names. */
    static WaitAddress of(String type, String form, Collection<JsonNode> values) {
        var digest = Ids.digest(type, form, canonical(values));
        return new WaitAddress(form, ByteBuffer.wrap(digest).getLong());
    }

    static List<String> names(String form) {
        var names = new ArrayList<String>();
        Json.parseOwn(form).forEach(name -> names.add(name.asText()));
        return names;
    }

    /** Returns the values that a message must have to end a wait, by the names of their entries. */
    static SortedMap<String, JsonNode> values(Map<String, String> wanted) {
        var values = new TreeMap<String, JsonNode>();
        wanted.forEach((key, text) -> {
            if (key.startsWith(EDGE)) {
                var edge = parsed(text);
                if (edge.path("edge").asText().equals(Trigger.Edge.BECOMES.name())) {
                    values.put(key, edge.has("value") ? edge.get("value") : NullNode.getInstance());
                }
            } else if (!key.equals(SEEN)) {
                values.put(key, parsed(text));
            }
        });
        return values;
    }

    // A rule may wait for a value beyond the limits of JSON. No message has it, and it must not stop the shard.
    static JsonNode parsed(String text) {
        try {
            return Json.parseOwn(text);
        } catch (KontorException e) {
            return Json.of(text);
        }
    }

    private static String canonical(Collection<JsonNode> values) {
        return values.stream().map(WaitAddress::canonical).collect(Collectors.joining(",", "[", "]"));
    }

    // The same text for all values that Matching.equal takes for equal.
    private static String canonical(JsonNode value) {
        if (value.isObject()) {
            var members = new TreeMap<String, String>();
            value.properties().forEach(member -> members.put(member.getKey(), canonical(member.getValue())));
            return members.toString();
        }
        if (value.isArray()) {
            return canonical(value.valueStream().toList());
        }
        if (value.isNumber()
                && (value.isBigDecimal() || value.isIntegralNumber() || Double.isFinite(value.doubleValue()))) {
            return value.decimalValue().stripTrailingZeros().toString();
        }
        return value.isTextual() ? '"' + value.textValue() + '"' : value.asText();
    }
}

package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;

/**
 * Derives ids from the values of rows, for one pass over a file. A row keeps its id when the file is sorted, extended or saved in another
 * format. Equal rows are different entities, and are numbered.
 */
final class GeneratedIds {
    private static final int LENGTH = 20;

    private final Map<Long, Integer> counts = new HashMap<>();

    String next(ObjectNode fields) {
        var hash = Ids.hash(canonical(fields));
        int count = counts.merge(HexFormat.fromHexDigitsToLong(hash, 0, Long.BYTES * 2), 1, Integer::sum);
        return hash.substring(0, LENGTH) + (count == 1 ? "" : "-" + count);
    }

    // The order of columns, an empty column and the zeros at the end of a number make no difference.
    private static String canonical(JsonNode value) {
        if (value.isObject()) {
            return value.propertyStream()
                    .filter(member -> !member.getValue().isNull())
                    .map(member -> member.getKey() + "=" + canonical(member.getValue()))
                    .sorted()
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (value.isArray()) {
            return value.valueStream().map(GeneratedIds::canonical).collect(Collectors.joining(",", "[", "]"));
        }
        return value.isNumber() ? value.decimalValue().stripTrailingZeros().toString() : Json.text(value);
    }
}

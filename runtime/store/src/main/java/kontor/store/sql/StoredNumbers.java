package kontor.store.sql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import kontor.kernel.model.Json;

/** Stored numbers as JSON, with the node types that a parser would produce. */
public final class StoredNumbers {
    private StoredNumbers() {}

    public static JsonNode whole(long number) {
        return number == (int) number ? IntNode.valueOf((int) number) : LongNode.valueOf(number);
    }

    public static JsonNode parse(String text) {
        if (text.indexOf('.') >= 0 || text.indexOf('E') >= 0) {
            return DecimalNode.valueOf(new BigDecimal(text));
        }
        return text.length() < 19 ? whole(Long.parseLong(text)) : Json.of(new BigInteger(text));
    }
}

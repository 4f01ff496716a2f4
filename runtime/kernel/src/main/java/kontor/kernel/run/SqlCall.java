package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.function.Function;
import kontor.kernel.sql.SqlWork;
import kontor.sdk.spi.SqlStep;

/**
 * One attempt at a step of {@code api.sql}.
 *
 * @param type the class of the result
 * @param persons returns the persons from whom a result may be derived
 */
public record SqlCall(
        SqlStep step,
        Class<?> type,
        OwnCode attempt,
        SqlWork<JsonNode> body,
        Function<JsonNode, Set<String>> persons) {}

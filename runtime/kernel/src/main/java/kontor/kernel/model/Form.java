package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Consumer;

/**
 * The demands of a component's Java type beyond its {@link Shape}: a {@code Currency} is stored like any JSON, but only
 * {@code "CHF"} can be read. The shape decides how a value is stored and compared, and the form only whether it may
 * enter. No check calls a business's code.
 */
public interface Form {
    /** Reports what is wrong with a value that has the right shape, and is not null. */
    void check(JsonNode value, String pointer, Consumer<Problem> problems);

    /** Adds its demands to the schema of the shape. */
    void describe(ObjectNode schema);
}

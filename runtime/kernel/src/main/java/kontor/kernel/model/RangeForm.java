package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Consumer;

/** The form of a number whose type is narrower than its shape. Beyond the range it would wrap around, or be infinite. */
record RangeForm(Number least, Number most) implements Form {
    @Override
    public void check(JsonNode value, String pointer, Consumer<Problem> problems) {
        // The text of the largest float is a little larger than that float.
        double number = most instanceof Float ? value.floatValue() : value.doubleValue();
        if (number < least.doubleValue() || number > most.doubleValue()) {
            problems.accept(new Problem(
                    pointer, "expected a number from " + least + " to " + most + ", got " + Fit.brief(value)));
        }
    }

    @Override
    public void describe(ObjectNode schema) {
        if (most instanceof Byte || most instanceof Short) {
            schema.put("minimum", least.intValue()).put("maximum", most.intValue());
        }
    }
}

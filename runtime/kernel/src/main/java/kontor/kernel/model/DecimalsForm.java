package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.function.Consumer;
import kontor.sdk.Decimals;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The form of a number with {@link Decimals}. Its Java type does not enforce it, and can read a stored value that breaks it. */
record DecimalsForm(int places) implements Form {
    /** Returns the form of a component; null if it is not annotated. */
    static @Nullable Form of(RecordComponent component) {
        var decimals = component.getAnnotation(Decimals.class);
        if (decimals != null && (component.getType() != BigDecimal.class || decimals.value() < 0)) {
            throw new KontorException(
                    Code.MISPLACED_ANNOTATION,
                    component.getDeclaringRecord().getSimpleName() + "." + component.getName() + " has @Decimals("
                            + decimals.value() + ") and the type "
                            + component.getType().getSimpleName() + "; expected 0 or more, on a BigDecimal");
        }
        return decimals == null ? null : new DecimalsForm(decimals.value());
    }

    @Override
    public void check(JsonNode value, String pointer, Consumer<Problem> problems) {
        if (value.decimalValue().stripTrailingZeros().scale() > places) {
            problems.accept(new Problem(
                    pointer,
                    "expected at most " + places + " decimal places, got "
                            + value.decimalValue().stripTrailingZeros().scale()));
        }
    }

    // Validators test multipleOf with binary fractions, and would refuse 0.07.
    @Override
    public void describe(ObjectNode schema) {
        schema.put("description", "At most " + places + " decimal places");
    }
}

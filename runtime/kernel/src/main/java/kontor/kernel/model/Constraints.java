package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import kontor.kernel.model.Shape.FieldShape;
import org.jetbrains.annotations.ApiStatus;

/** The annotations that limit what may be written to a field, although a rule can read a stored value that breaks them. */
@ApiStatus.Internal
public final class Constraints {
    private Constraints() {}

    /** Returns a text that changes whenever the constraints of a field or of its components do; empty if there are none. */
    public static String signature(FieldShape field) {
        return (field.unique() ? "@Unique" : "")
                + (field.least() == null ? "" : "@AtLeast(" + field.least() + ")")
                + (field.form() instanceof DecimalsForm(int places) ? "@Decimals(" + places + ")" : "")
                + signature(field.shape());
    }

    private static String signature(Shape shape) {
        return DataUse.element(shape) instanceof Shape.Struct struct
                ? struct.fields().stream()
                        .filter(field -> !signature(field).isEmpty())
                        .map(field -> "{" + field.name() + signature(field) + "}")
                        .collect(Collectors.joining())
                : "";
    }

    /** Reports the dotted path and the annotation of each constraint that a field's value breaks on its own. */
    public static void check(FieldShape field, JsonNode value, String path, BiConsumer<String, String> broken) {
        if (value.isNumber()
                && field.least() != null
                && value.decimalValue().compareTo(BigDecimal.valueOf(field.least())) < 0) {
            broken.accept(path, "@AtLeast(" + field.least() + ")");
        }
        if (value.isNumber() && field.form() instanceof DecimalsForm form) {
            form.check(value, "", _ -> broken.accept(path, "@Decimals(" + form.places() + ")"));
        }
        if (DataUse.element(field.shape()) instanceof Shape.Struct struct) {
            DataUse.elements(field.shape(), value)
                    .forEach(record -> struct.fields()
                            .forEach(part -> check(part, record.path(part.name()), path + "." + part.name(), broken)));
        }
    }
}

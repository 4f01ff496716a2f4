package kontor.ingress.routes.tables;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.Ref;
import org.jspecify.annotations.Nullable;

/** Reads from a noun's record which components refer to other entities, and which name the currency of an amount. */
final class Components {
    private static final String CURRENCY = "currency";

    private Components() {}

    /** Returns the noun that each reference leads to, by dotted name. The elements of a list have the list's name. */
    static Map<String, NounModel> references(Model model, NounModel noun) {
        var found = new LinkedHashMap<String, NounModel>();
        collect(model, noun.shape(), "", found);
        return found;
    }

    private static void collect(Model model, Shape.Struct record, String above, Map<String, NounModel> found) {
        for (var field : record.fields()) {
            var shape = field.shape() instanceof Shape.ListOf(var element) ? element : field.shape();
            if (shape instanceof Shape.Struct nested) {
                collect(model, nested, above + field.name() + ".", found);
            } else if (shape instanceof Shape.Text) {
                var declared = referred(type(record, field));
                model.nouns().stream()
                        .filter(noun -> declared == null
                                ? field.form() == null && isNamedLike(field.name(), noun)
                                : noun.shape().type() == declared)
                        .findFirst()
                        .ifPresent(noun -> found.put(above + field.name(), noun));
            }
        }
    }

    private static boolean isNamedLike(String field, NounModel noun) {
        return field.equalsIgnoreCase(noun.name()) || field.equalsIgnoreCase(noun.name() + "Id");
    }

    /** Returns the record of a {@link Ref}, or of a collection of them; null for any other type. */
    private static @Nullable Type referred(@Nullable Type type) {
        if (!(type instanceof ParameterizedType generic)) {
            return null;
        }
        var argument = generic.getActualTypeArguments()[0];
        return generic.getRawType() == Ref.class ? argument : referred(argument);
    }

    private static @Nullable Type type(Shape.Struct record, FieldShape field) {
        var components = record.type().getRecordComponents();
        return Stream.of(components == null ? new RecordComponent[0] : components)
                .filter(component -> component.getName().equals(field.name()))
                .map(RecordComponent::getGenericType)
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns the dotted names of the components that may be the currency of an amount: those of the innermost record
     * around it that has any. There are several if none is named after the amount.
     */
    static List<String> currencies(NounModel noun, String amount) {
        List<String> found = List.of();
        Shape shape = noun.shape();
        var above = "";
        for (var name : amount.split("\\.", -1)) {
            if (!(shape instanceof Shape.Struct record)) {
                break;
            }
            var own = currencies(record, name, above);
            found = own.isEmpty() ? found : own;
            var field = record.field(name);
            shape = field == null ? null : field.shape();
            above += name + ".";
        }
        return found;
    }

    private static List<String> currencies(Shape.Struct record, String amount, String above) {
        var all = new ArrayList<String>();
        for (var field : record.fields()) {
            if (field.name().equalsIgnoreCase(amount + CURRENCY)) {
                return List.of(above + field.name());
            }
            var isNamedSo = field.name().toLowerCase(Locale.ROOT).contains(CURRENCY)
                    && (field.shape() instanceof Shape.Text || field.shape() instanceof Shape.Choice);
            if (isNamedSo || type(record, field) == Currency.class) {
                all.add(above + field.name());
            }
        }
        return all;
    }
}

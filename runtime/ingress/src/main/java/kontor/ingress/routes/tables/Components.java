package kontor.ingress.routes.tables;

import java.util.LinkedHashMap;
import java.util.Map;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.policy.References;

/** Reads from a noun's record which components refer to other entities. */
final class Components {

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
                var declared = References.target(record.declaredType(field));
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
}

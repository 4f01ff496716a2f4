package kontor.store.advice;

import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.sdk.words.Sort;

/** Describes a query by its fields and operators. Its values may be personal, and so may the keys of a map in a field's path. */
final class QueryForm {
    private QueryForm() {}

    static String of(NounModel noun, Filter where, List<Sort<?>> sorts) {
        var conditions = conditions(noun, where);
        return (conditions.isEmpty() ? "all rows" : "where " + String.join(", ", conditions))
                + (sorts.isEmpty()
                        ? ""
                        : "; sorted by " + field(noun, sorts.getFirst().field()));
    }

    /** Returns each kind of comparison once, in alphabetical order. */
    static List<String> conditions(NounModel noun, Filter filter) {
        return conditions(noun, filter, "").distinct().sorted().toList();
    }

    private static Stream<String> conditions(NounModel noun, Filter filter, String prefix) {
        return switch (filter) {
            case Filter.Compare one ->
                Stream.of(
                        prefix + field(noun, one.field()) + " " + one.operator().wire());
            case Filter.All(var all) -> all.stream().flatMap(one -> conditions(noun, one, prefix));
            case Filter.Any(var any) -> any.stream().flatMap(one -> conditions(noun, one, prefix));
            case Filter.Not(var not) -> conditions(noun, not, "not ");
        };
    }

    static String field(NounModel noun, String path) {
        for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
            if (!(Filters.shape(noun, path.substring(0, dot)) instanceof Shape.Struct)) {
                return path.substring(0, dot) + ".*";
            }
        }
        return path;
    }
}

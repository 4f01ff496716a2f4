package kontor.kernel.model;

import java.util.List;
import java.util.Set;
import kontor.sdk.IndexedBy;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Checks the {@link IndexedBy} annotations of a noun, which the annotation processor may not have seen. */
final class DeclaredIndexes {
    private static final int MOST_FIELDS = 4;

    private DeclaredIndexes() {}

    static void check(NounModel noun) {
        for (var index : noun.shape().type().getAnnotationsByType(IndexedBy.class)) {
            var names = List.of(index.value());
            if (names.isEmpty()
                    || names.size() > MOST_FIELDS
                    || Set.copyOf(names).size() < names.size()) {
                throw refused(noun, names, "name one to " + MOST_FIELDS + " different fields");
            }
            for (var name : names) {
                var field = noun.field(name);
                if (field == null || !field.name().equals(name) || name.equals("id") || name.equals("version")) {
                    throw refused(
                            noun,
                            names,
                            "instead of '" + name + "', name createdAt, updatedAt or one of "
                                    + noun.fields().stream()
                                            .map(Shape.FieldShape::name)
                                            .toList());
                }
                boolean isSingle = Meaning.isScalar(field.shape()) || field.shape() instanceof Shape.Bool;
                if (!isSingle || noun.shape().isPersonal(field)) {
                    throw refused(
                            noun,
                            names,
                            "leave out '" + name
                                    + "', because an index holds only single values that are not @Personal");
                }
            }
        }
    }

    private static KontorException refused(NounModel noun, List<String> names, String advice) {
        return new KontorException(Code.INVALID_INDEX, noun.name() + " cannot be @IndexedBy " + names + "; " + advice);
    }
}

package kontor.vocabulary;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;

/** Checks the {@code @IndexedBy} annotations of a noun. */
record IndexCheck(Annotations annotations, Diagnostics diagnostics) {
    private static final int MOST_FIELDS = 4;
    private static final Set<String> TEXT_RECORDS = Set.of("kontor.sdk.Ref", "kontor.sdk.StoredFile");

    void check(TypeElement noun) {
        for (var index : annotations.repeated(noun, Sdk.INDEXED_BY, Sdk.INDEXED_BY + ".Several")) {
            var names = annotations.texts(index, "value");
            var possible = possible(noun);
            if (names.isEmpty()
                    || names.size() > MOST_FIELDS
                    || Set.copyOf(names).size() < names.size()
                    || !possible.containsAll(names)) {
                diagnostics.refuse(
                        noun,
                        "KON-1177",
                        "%s cannot be @IndexedBy %s; name one to %d different fields of %s. An index holds only single values of an entity that are not @Personal"
                                .formatted(noun.getSimpleName(), names, MOST_FIELDS, possible));
            }
        }
    }

    private List<String> possible(TypeElement noun) {
        var names = new ArrayList<String>();
        noun.getRecordComponents().stream()
                .skip(1)
                .filter(component -> !annotations.has(component, Sdk.PERSONAL) && !hasParts(component))
                .forEach(component -> names.add(component.getSimpleName().toString()));
        if (noun.getKind() == ElementKind.RECORD) {
            names.addAll(List.of("createdAt", "updatedAt"));
        }
        return names;
    }

    // The node decides about other classes, when it loads the noun.
    private static boolean hasParts(RecordComponentElement component) {
        return WireTypes.element(component.asType())
                .filter(type -> !TEXT_RECORDS.contains(type.toString()))
                .filter(type -> type.getKind() == ElementKind.RECORD || type.getKind() == ElementKind.INTERFACE)
                .isPresent();
    }
}

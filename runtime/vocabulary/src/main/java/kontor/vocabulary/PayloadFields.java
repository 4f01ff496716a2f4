package kontor.vocabulary;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;

/**
 * Reads the fields of a noun without state: the components of its payloads, for {@code next}. Ambiguous components are
 * omitted: those that are named like a verb, or have different types in two payloads.
 */
final class PayloadFields {
    private final ComponentReader components;
    private final Javadocs docs;

    PayloadFields(ComponentReader components, Javadocs docs) {
        this.components = components;
        this.docs = docs;
    }

    List<FieldDeclaration> read(TypeElement noun, List<VerbDeclaration> verbs) {
        var payloads = verbs.stream().map(VerbDeclaration::payload).collect(Collectors.toSet());
        var fields = new LinkedHashMap<String, FieldDeclaration>();
        Set<String> ambiguous =
                verbs.stream().map(VerbDeclaration::name).collect(Collectors.toCollection(HashSet::new));
        for (var payload : records(noun)) {
            if (!payloads.contains(ClassName.get(payload))) {
                continue;
            }
            for (var component : payload.getRecordComponents()) {
                if (components.hasJsonForm(component)) {
                    add(field(noun, payload, component), fields, ambiguous);
                }
            }
        }
        ambiguous.forEach(fields::remove);
        return List.copyOf(fields.values());
    }

    private static void add(
            FieldDeclaration field, LinkedHashMap<String, FieldDeclaration> fields, Set<String> ambiguous) {
        var other = fields.putIfAbsent(field.name(), field);
        if (other != null && !other.word().equals(field.word())) {
            ambiguous.add(field.name());
        }
    }

    // The order of nested classes differs between sources and compiled classes.
    private static List<TypeElement> records(TypeElement noun) {
        var records = new ArrayList<TypeElement>();
        for (var nested : noun.getEnclosedElements()) {
            if (nested.getKind() == ElementKind.RECORD) {
                records.add((TypeElement) nested);
            }
        }
        records.sort(Comparator.comparing(nested -> nested.getSimpleName().toString()));
        return records;
    }

    private FieldDeclaration field(TypeElement noun, TypeElement payload, RecordComponentElement component) {
        var name = component.getSimpleName().toString();
        var value = TypeName.get(component.asType()).box().withoutAnnotations();
        var word = ParameterizedTypeName.get(Sdk.PAYLOAD_FIELD, ClassName.get(noun), value);
        return new FieldDeclaration(name, word, docs.param(payload, name));
    }
}

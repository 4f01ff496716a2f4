package kontor.vocabulary;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;

/** Checks the components of nouns and payloads, and of the records that they contain. */
final class ComponentReader {
    private final Elements elements;
    private final Annotations annotations;
    private final Diagnostics diagnostics;
    private final WireTypes wire;
    private final Set<String> checked = new HashSet<>();

    ComponentReader(Elements elements, Annotations annotations, Diagnostics diagnostics) {
        this.elements = elements;
        this.annotations = annotations;
        this.diagnostics = diagnostics;
        this.wire = new WireTypes(annotations);
    }

    /** Checks a record once, along with the records of the same package that it contains. */
    void check(TypeElement record) {
        if (!checked.add(record.getQualifiedName().toString())) {
            return;
        }
        checkSubject(record);
        for (var component : record.getRecordComponents()) {
            if (hasJsonForm(component)) {
                checkNested(component.asType(), record);
            } else {
                refuse(record, component);
            }
        }
    }

    boolean hasJsonForm(RecordComponentElement component) {
        return wire.findUnsupported(component.asType()).isEmpty();
    }

    private void refuse(TypeElement record, RecordComponentElement component) {
        var unsupported = wire.findUnsupported(component.asType()).orElseThrow();
        diagnostics.refuse(
                component,
                "KON-1007",
                "%s.%s: `%s` has no JSON form; write %s instead"
                        .formatted(
                                nameOf(record), component.getSimpleName(), unsupported.type(), unsupported.instead()));
    }

    private void checkSubject(TypeElement record) {
        List<? extends RecordComponentElement> subjects = record.getRecordComponents().stream()
                .filter(component -> annotations.has(component, Sdk.SUBJECT))
                .toList();
        if (subjects.size() > 1) {
            diagnostics.refuse(
                    subjects.get(1),
                    "KON-1015",
                    "%s: `%s` and `%s` are both its @Subject, but a message is about one thing; leave one"
                            .formatted(
                                    nameOf(record),
                                    subjects.get(0).getSimpleName(),
                                    subjects.get(1).getSimpleName()));
        }
    }

    private void checkNested(TypeMirror type, TypeElement owner) {
        if (type.getKind() != TypeKind.DECLARED) {
            return;
        }
        var declared = (DeclaredType) type;
        var element = (TypeElement) declared.asElement();
        if (element.getKind() == ElementKind.RECORD
                && elements.getPackageOf(element).equals(elements.getPackageOf(owner))) {
            check(element);
        }
        declared.getTypeArguments().forEach(argument -> checkNested(argument, owner));
    }

    /** Returns a record's name as an author writes it: {@code Invoice.Item}. */
    static String nameOf(TypeElement type) {
        return type.getEnclosingElement() instanceof TypeElement outer
                ? nameOf(outer) + "." + type.getSimpleName()
                : type.getSimpleName().toString();
    }
}

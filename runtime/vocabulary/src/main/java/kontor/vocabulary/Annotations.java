package kontor.vocabulary;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.Elements;

/** Reads the sdk's annotations without depending on the sdk. */
final class Annotations {
    private final Elements elements;

    Annotations(Elements elements) {
        this.elements = elements;
    }

    /** Returns the annotation of this name, if the element has it. */
    Optional<AnnotationMirror> of(Element element, String annotation) {
        for (var mirror : element.getAnnotationMirrors()) {
            if (mirror.getAnnotationType().asElement() instanceof TypeElement type
                    && type.getQualifiedName().contentEquals(annotation)) {
                return Optional.of(mirror);
            }
        }
        return Optional.empty();
    }

    /** Returns each use of a repeatable annotation. */
    List<AnnotationMirror> repeated(Element element, String annotation, String container) {
        var all = new ArrayList<>(of(element, annotation).stream().toList());
        if (of(element, container).map(mirror -> value(mirror, "value")).orElse("") instanceof List<?> list) {
            for (var one : list) {
                if (one instanceof AnnotationValue entry && entry.getValue() instanceof AnnotationMirror mirror) {
                    all.add(mirror);
                }
            }
        }
        return all;
    }

    boolean has(Element element, String annotation) {
        return of(element, annotation).isPresent();
    }

    /** Returns a string member, or the empty string if it cannot be read. */
    String text(AnnotationMirror mirror, String member) {
        return value(mirror, member) instanceof String text ? text : "";
    }

    boolean flag(AnnotationMirror mirror, String member) {
        return Boolean.TRUE.equals(value(mirror, member));
    }

    List<String> texts(AnnotationMirror mirror, String member) {
        var texts = new ArrayList<String>();
        if (value(mirror, member) instanceof List<?> list) {
            for (var one : list) {
                if (one instanceof AnnotationValue entry && entry.getValue() instanceof String text) {
                    texts.add(text);
                }
            }
        }
        return texts;
    }

    /** Returns the class that a member names, or empty if it is {@code void} or the compiler cannot resolve it. */
    Optional<TypeMirror> type(AnnotationMirror mirror, String member) {
        return value(mirror, member) instanceof TypeMirror type
                        && type.getKind() != TypeKind.VOID
                        && type.getKind() != TypeKind.ERROR
                ? Optional.of(type)
                : Optional.empty();
    }

    /** Returns a noun's wire name: {@code @Noun(name)}, or else the Java name. */
    String wireName(Element noun) {
        var given = of(noun, Sdk.NOUN).map(mirror -> text(mirror, "name")).orElse("");
        return given.isEmpty() ? noun.getSimpleName().toString() : given;
    }

    private Object value(AnnotationMirror mirror, String member) {
        for (Map.Entry<? extends ExecutableElement, ? extends AnnotationValue> entry :
                elements.getElementValuesWithDefaults(mirror).entrySet()) {
            if (entry.getKey().getSimpleName().contentEquals(member)) {
                return entry.getValue().getValue();
            }
        }
        // An older sdk lacks this member: treat it as not given.
        return "";
    }
}

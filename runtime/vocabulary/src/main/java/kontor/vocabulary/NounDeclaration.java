package kontor.vocabulary;

import com.palantir.javapoet.ClassName;
import java.util.List;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/**
 * A noun as it was read from its declaration, without the parts that were refused.
 *
 * @param element its declaration, for errors and incremental builds
 * @param wire the wire name
 * @param kind whether it has state
 * @param fields its fields; for a noun without state, those of its payloads
 * @param verbs its declared verbs
 * @param doc the first sentence of its documentation, or empty
 */
record NounDeclaration(
        TypeElement element,
        String wire,
        Kind kind,
        List<FieldDeclaration> fields,
        List<VerbDeclaration> verbs,
        String doc) {
    /** Whether a noun has state. */
    enum Kind {
        ENTITY,
        STATELESS
    }

    /** The record or interface. */
    ClassName type() {
        return ClassName.get(element);
    }

    /** Its name in {@code $}. */
    String name() {
        return element.getSimpleName().toString();
    }

    /** Returns whether the noun or one of its payloads is deprecated, so that its words must suppress the warning. */
    boolean mentionsDeprecated() {
        return isDeprecated() || element.getEnclosedElements().stream().anyMatch(NounDeclaration::isDeprecated);
    }

    boolean isDeprecated() {
        return isDeprecated(element);
    }

    private static boolean isDeprecated(Element element) {
        return element.getAnnotation(Deprecated.class) != null;
    }

    /** The class that is generated for it. */
    ClassName words() {
        return ClassName.get(type().packageName(), name() + "Words");
    }
}

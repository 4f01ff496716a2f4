package kontor.vocabulary;

import javax.annotation.processing.Messager;
import javax.lang.model.element.Element;
import javax.tools.Diagnostic;

/** Reports invalid declarations to the author as compiler errors, each with its location and its fix. */
final class Diagnostics {
    private final Messager messager;

    Diagnostics(Messager messager) {
        this.messager = messager;
    }

    /** Refuses an element, with a stable code from {@code docs/errors.md}. */
    void refuse(Element at, String code, String text) {
        messager.printMessage(Diagnostic.Kind.ERROR, code + " " + text, at);
    }

    void warn(Element at, String code, String text) {
        messager.printMessage(Diagnostic.Kind.WARNING, code + " " + text, at);
    }

    void warn(String code, String text) {
        messager.printMessage(Diagnostic.Kind.WARNING, code + " " + text);
    }

    /** Refuses something that has no location in the sources. */
    void refuse(String code, String text) {
        messager.printMessage(Diagnostic.Kind.ERROR, code + " " + text);
    }
}

package kontor.vocabulary;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;

/** A declared verb of a noun. */
sealed interface VerbDeclaration {
    /** The verb's name, which is the same in Java and on the wire. */
    String name();

    /** The payload's record class. */
    ClassName payload();

    /** The first sentence of the payload's documentation, or empty. */
    String doc();

    /** Something that happened. */
    record Event(String name, ClassName payload, String doc) implements VerbDeclaration {}

    /** An imperative without an answer. */
    record Action(String name, ClassName payload, String doc) implements VerbDeclaration {}

    /** A request that is answered with {@code reply}. */
    record Command(String name, ClassName payload, TypeName reply, String doc) implements VerbDeclaration {}

    /** An event between this noun and {@code other}, whose word is in the {@code $} of its own package. */
    record Relation(String name, ClassName payload, ClassName other, String otherWire, String doc)
            implements VerbDeclaration {}
}

package kontor.vocabulary;

import com.palantir.javapoet.TypeName;

/**
 * A field of an entity, or of the payloads of a noun without state.
 *
 * @param name the component's name, which is the same in Java and on the wire
 * @param word the type of its word, such as {@code TextField<Account>}
 * @param doc its {@code @param} text, or empty
 */
record FieldDeclaration(String name, TypeName word, String doc) {}

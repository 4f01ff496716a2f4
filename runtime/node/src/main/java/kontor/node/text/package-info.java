/**
 * Reads text files in the various encodings that people and programs save them in. Begin with
 * {@link kontor.node.text.TextInput}.
 */
@NullMarked
package kontor.node.text;

import org.jspecify.annotations.NullMarked;

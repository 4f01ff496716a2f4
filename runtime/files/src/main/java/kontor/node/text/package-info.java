/**
 * Reads text files in the various encodings that people and programs save them in. Begin with
 * {@link kontor.node.text.TextInput}.
 */
@PublicApi
@NullMarked
package kontor.node.text;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

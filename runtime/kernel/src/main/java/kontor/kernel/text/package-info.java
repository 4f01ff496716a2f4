/**
 * Parses numbers and times as people and programs write them, identically for HTTP, the command line, the console and
 * the configuration. Begin with {@link kontor.kernel.text.TimeText}.
 */
@PublicApi
@NullMarked
package kontor.kernel.text;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

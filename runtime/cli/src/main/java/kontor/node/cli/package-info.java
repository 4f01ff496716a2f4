/**
 * The commands of the command line, a class each; the packages inside support them, and are not an API. Begin with
 * {@link kontor.node.cli.Commands}.
 */
@PublicApi
@NullMarked
package kontor.node.cli;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

/**
 * The HTTP client with which commands call a running node, page through its lists and follow its streams. Begin with
 * {@link kontor.node.cli.client.NodeClient}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.node.cli.client;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

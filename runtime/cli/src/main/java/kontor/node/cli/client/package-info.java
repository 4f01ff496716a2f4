/**
 * The HTTP client with which commands call a running node, page through its lists and follow its streams. Begin with
 * {@link kontor.node.cli.client.NodeClient}.
 */
@NullMarked
package kontor.node.cli.client;

import org.jspecify.annotations.NullMarked;

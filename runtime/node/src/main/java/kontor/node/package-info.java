/**
 * The entry point, and the wiring of store, shards, connectors and HTTP server into a running node. Begin with
 * {@link kontor.node.KontorNode}.
 */
@PublicApi
@NullMarked
package kontor.node;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

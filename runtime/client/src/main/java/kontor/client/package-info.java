/**
 * A client of a node's HTTP API for other Java programs, typed by a business's own records and {@code $}. Begin with
 * {@link kontor.client.KontorClient}.
 */
@PublicApi
@NullMarked
package kontor.client;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

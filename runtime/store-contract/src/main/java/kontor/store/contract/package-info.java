/** The tests that every store of a node passes. Begin with {@link kontor.store.contract.NodeStoreContract}. */
@PublicApi
@NullMarked
package kontor.store.contract;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

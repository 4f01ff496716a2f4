/** The tests that every store of a node passes. Begin with {@link kontor.store.contract.NodeStoreContract}. */
@NullMarked
package kontor.store.contract;

import org.jspecify.annotations.NullMarked;

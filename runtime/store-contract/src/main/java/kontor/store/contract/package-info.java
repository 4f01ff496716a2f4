/** The tests that every store of a node passes. Extend {@link kontor.store.contract.NodeStoreContract}. */
@NullMarked
package kontor.store.contract;

import org.jspecify.annotations.NullMarked;

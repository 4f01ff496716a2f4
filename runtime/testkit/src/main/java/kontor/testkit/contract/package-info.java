/** The contract that every store must meet, as tests to extend. Begin with {@link StoreContract}. */
@NullMarked
package kontor.testkit.contract;

import org.jspecify.annotations.NullMarked;

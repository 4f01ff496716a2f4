/** The contract that every store must meet, as tests to extend. Begin with {@link StoreContract}. */
@PublicApi
@NullMarked
package kontor.testkit.contract;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

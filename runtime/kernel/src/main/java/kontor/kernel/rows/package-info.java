/** The changes of rows that a write causes, shared by all stores. Begin with {@link kontor.kernel.rows.RowChanges}. */
@PublicApi
@NullMarked
package kontor.kernel.rows;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;

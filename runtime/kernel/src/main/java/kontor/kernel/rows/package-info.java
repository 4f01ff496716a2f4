/** What a write does to the rows of a store, for all stores. Begin with {@link kontor.kernel.rows.RowChanges}. */
@NullMarked
package kontor.kernel.rows;

import org.jspecify.annotations.NullMarked;

/** The changes of rows that a write causes, shared by all stores. Begin with {@link kontor.kernel.rows.RowChanges}. */
@NullMarked
package kontor.kernel.rows;

import org.jspecify.annotations.NullMarked;

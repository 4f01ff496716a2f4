/**
 * Internal: conditions, sorting, paging and aggregates of a noun's rows as SQL, for any database that has a
 * {@link kontor.store.sql.Dialect}. Begin with that.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.sql;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

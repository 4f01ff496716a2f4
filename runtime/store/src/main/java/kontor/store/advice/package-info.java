/**
 * The log of queries that read far more rows than they return, with the index that would help. Begin with
 * {@link kontor.store.advice.WastefulQueries}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.advice;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

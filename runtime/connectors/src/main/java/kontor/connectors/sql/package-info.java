/**
 * The data sources of {@code api.sql} on a node: drivers, pools, repetitions and stopping. The protocol is in
 * {@link kontor.kernel.sql}. Internal. Begin with {@link kontor.connectors.sql.PooledDatabases}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.connectors.sql;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

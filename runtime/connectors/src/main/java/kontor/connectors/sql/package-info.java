/**
 * The data sources of {@code api.sql} on a node: drivers, pools, repetitions and stopping. The protocol is in
 * {@link kontor.kernel.sql}. Internal. Begin with {@link kontor.connectors.sql.PooledDatabases}.
 */
@NullMarked
package kontor.connectors.sql;

import org.jspecify.annotations.NullMarked;

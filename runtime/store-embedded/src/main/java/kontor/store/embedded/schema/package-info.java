/**
 * The layout of the database: its tables and their migrations, a table for each noun, and the encoding of values in columns. Begin
 * with {@link SqliteSchema}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.embedded.schema;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

/**
 * Queries over entities, on any node: by id, by filter, and semantic search with the embeddings that it needs. Begin
 * with {@link EntityReads}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.cassandra.query;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

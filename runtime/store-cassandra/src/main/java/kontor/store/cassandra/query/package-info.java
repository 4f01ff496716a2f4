/**
 * Queries over entities, on any node: by id, by filter, and semantic search with the embeddings that it needs. Begin
 * with {@link EntityReads}.
 */
@NullMarked
package kontor.store.cassandra.query;

import org.jspecify.annotations.NullMarked;

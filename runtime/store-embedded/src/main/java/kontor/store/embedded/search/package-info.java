/**
 * Semantic search: exact nearest-neighbour search over embeddings that are held in memory. Begin with {@link EmbeddingIndex}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.embedded.search;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;

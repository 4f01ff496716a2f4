/**
 * Semantic search: exact nearest-neighbour search over embeddings that are held in memory. Begin with {@link EmbeddingIndex}.
 */
@NullMarked
package kontor.store.embedded.search;

import org.jspecify.annotations.NullMarked;

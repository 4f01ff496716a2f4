/** Counts the work of every route and SDK operation in a small store and in a large one. Begin with {@code GrowthContract}. */
@NullMarked
package kontor.node.growth;

import org.jspecify.annotations.NullMarked;

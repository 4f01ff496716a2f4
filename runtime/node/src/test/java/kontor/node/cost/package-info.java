/** Holds what one request costs a store within budgets, by counting instead of timing. Begin with {@link CostContract}. */
@NullMarked
package kontor.node.cost;

import org.jspecify.annotations.NullMarked;

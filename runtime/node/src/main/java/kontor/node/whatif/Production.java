package kontor.node.whatif;

import kontor.kernel.release.Inventory;
import kontor.kernel.release.Past;

/**
 * The store that is copied.
 *
 * @param past its messages, runs and entities
 * @param inventory its releases
 * @param files its files
 */
public record Production(Past past, Inventory inventory, ProductionFiles files) {}

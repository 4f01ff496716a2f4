package kontor.kernel.model;

import java.util.Map;
import java.util.Set;

/**
 * The place of a model among the releases of a store.
 *
 * @param release the id of its own release; empty where releases are not kept, as in a rehearsal
 * @param number how many deployments the store has had
 * @param lineage the names and backfills of all releases
 * @param kept for each other release that can be loaded, oldest first, its rules by name; without their code
 * @param awaited the types of messages that the code of these releases waits for
 */
public record Deployment(
        String release, long number, Lineage lineage, Map<String, Map<String, RuleModel>> kept, Set<String> awaited) {
    /** Code on its own. */
    public static final Deployment NONE = new Deployment("", 0, Lineage.NONE, Map.of(), Set.of());
}

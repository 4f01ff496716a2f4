package kontor.kernel.model;

import java.util.Map;
import java.util.Set;

/**
 * A model's position among the releases of a store.
 *
 * @param release the id of its own release; empty if releases are not retained, as in a rehearsal
 * @param number the number of deployments that the store has had
 * @param lineage the names and backfills of all releases
 * @param kept the rules by name, without their code, of each other release that can be loaded, oldest first
 * @param awaited the types of messages that the code of these releases waits for
 * @param timeline the restores of the store
 */
public record Deployment(
        String release,
        long number,
        Lineage lineage,
        Map<String, Map<String, RuleModel>> kept,
        Set<String> awaited,
        Timeline timeline) {
    /** The deployment of code without a store. */
    public static final Deployment NONE = new Deployment("", 0, Lineage.NONE, Map.of(), Set.of());

    /** A deployment in a store that has no timeline. */
    public Deployment(
            String release,
            long number,
            Lineage lineage,
            Map<String, Map<String, RuleModel>> kept,
            Set<String> awaited) {
        this(release, number, lineage, kept, awaited, Timeline.NONE);
    }

    /** Returns a copy in another timeline. */
    public Deployment on(Timeline other) {
        return new Deployment(release, number, lineage, kept, awaited, other);
    }
}

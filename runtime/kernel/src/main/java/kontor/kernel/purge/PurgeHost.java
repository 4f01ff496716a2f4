package kontor.kernel.purge;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost;
import org.jetbrains.annotations.ApiStatus;

/** What purging needs of a node. All calls block. */
@ApiStatus.Internal
public interface PurgeHost {
    Model model();

    Store store();

    /** Returns the names of the nouns that have tables, also of those that a release has removed. */
    List<String> storedNouns();

    Instant now();

    /** Returns when the model's release became the newest, or a later time if that is not known. */
    default Instant deployedAt() {
        return Instant.MAX;
    }

    RetentionPeriods periods();

    /** Returns the period of the runs of a rule that has none of its own. */
    Duration usualPeriod();

    /** Changes the periods durably. The change may be applied more than once. */
    void changePeriods(UnaryOperator<RetentionPeriods> change);

    /**
     * Does the work for some entities, perhaps in parallel, at a time when no backup is reading the store.
     * Returns no results if it is no longer wanted by then.
     */
    <T> List<T> forEach(List<String> ids, BooleanSupplier isWanted, Function<String, T> work);

    RunHost.EntityAnswer ask(RunHost.EntityRequest request);

    /** Says that a history which mentions a file is about to be deleted. */
    void releaseFile(String file);

    /** Deletes what the node keeps outside an entity's row and history, up to the version of its tombstone. */
    void deleteDerived(NounModel noun, String id, long version);
}

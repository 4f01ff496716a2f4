package kontor.kernel.run;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Model;
import kontor.kernel.port.Pruned;
import org.jetbrains.annotations.ApiStatus;

/** What the messages that retention has deleted mean for the runs under a release. */
@ApiStatus.Internal
public record LostMessages(Model model, Pruned pruned) {
    /** Reads the record in a run's store. */
    static LostMessages of(RunHost host) {
        return new LostMessages(host.model(), host.await(host.store().pruned()));
    }

    /** Like {@link #obstacle(OpenRun)}, but reads the record only if it matters. */
    static Optional<String> obstacle(Ticket ticket, RunHost host) {
        return host.model().awaitedByNewest(ticket.run()).isEmpty()
                ? Optional.empty()
                : of(host).obstacle(new OpenRun(ticket.run(), ticket.message(), ticket.steps()));
    }

    /**
     * Returns why a run must stay with its release: the new code may wait for messages that are gone. A run without code of its own moves,
     * and stops if it reaches that wait.
     */
    public Optional<String> obstacle(OpenRun open) {
        var run = open.run();
        if (model.keptRuleOf(run) == null || BatchSteps.leaderOf(open.steps()) != null) {
            return Optional.empty();
        }
        var since = open.waitsSince();
        return types(model.awaitedByNewest(run))
                .filter(type -> deletedSince(type, since).isPresent()
                        || (pruned.isUnknownSince(since)
                                && Collections.disjoint(
                                        model.awaitedByOwn(run), model.lineage().spellings(type))))
                .findFirst()
                .map(type -> "the new code waits for " + type
                        + ", and retention may have deleted such messages since the run began");
    }

    /** Returns the time of the latest deleted message of a type; empty if none since an instant was deleted. */
    Optional<Instant> deletedSince(String type, Instant since) {
        return pruned.since(since, model.lineage().spellings(type));
    }

    /** Returns the types that a run may wait for, and of which an earlier version may have deleted messages since it began. */
    public List<String> doubtful(RunRecord run) {
        return pruned.isUnknownSince(Ids.timeOfRun(run.id()).orElse(run.startedAt()))
                ? types(model.awaitedByOwn(run)).toList()
                : List.of();
    }

    private static Stream<String> types(Set<String> awaited) {
        return awaited.stream().filter(type -> !type.equals(Names.OWN_TASKS)).sorted();
    }
}

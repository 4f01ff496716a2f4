package kontor.kernel.purge;

import static kontor.kernel.port.Futures.await;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kontor.kernel.backend.Parallel;
import kontor.kernel.builtin.RowLifetimes;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.HistoryCheckpoint;
import kontor.kernel.entity.HistorySource;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.entity.Triggers;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.file.FileIds;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Message;
import kontor.kernel.model.Meaning;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Page;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunRecord;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Purges matching entities one by one, and decides what each must leave behind. Repeating a call is safe. All calls block. */
@ApiStatus.Internal
public record RowPurge(PurgeHost host, MatchingRows rows, UnfinishedRuns runs) {
    private static final int TRIES = 20;
    private static final int MOST_VERSIONS_OF_VECTORS = 1_500;

    /** By then nothing that the last write has begun is under way, such as the release of a unique value. */
    private static final Duration SETTLED = Duration.ofMinutes(30);

    /**
     * Purges an entity because a person has asked for it. Returns why it stays; null if it is gone.
     *
     * @param asked an entity that was created after this stays
     * @param beforehand is given an entity's id when nothing speaks against its purge
     */
    public @Nullable String onRequest(String id, Instant asked, @Nullable String by, Consumer<String> beforehand) {
        BuiltInRows.predecessors(scope(), rows.read(id)).forEach(first -> purge(first, asked, by, beforehand));
        return purge(id, asked, by, beforehand);
    }

    /** Returns the unfinished runs that a purge of an entity concerns. Those that book its money are not among them. */
    public static List<RunRecord> runsAbout(
            MatchingRows rows, UnfinishedRuns runs, String id, Predicate<RunRecord> isAbout) {
        var asker = rows.noun().shape().isBuiltIn() && BuiltInRows.isOpenTask(rows.noun(), rows.read(id))
                ? await(rows.store().history(rows.noun().name(), id, 0, 1)).stream()
                        .flatMap(created -> runs.named(created.key().run()).stream())
                : Stream.<RunRecord>empty();
        return Stream.concat(runs.about(id).stream().filter(isAbout), asker)
                .filter(run -> !RowLifetimes.followsMoney(run.rule()))
                .distinct()
                .toList();
    }

    private BuiltInRows.Scope scope() {
        return new BuiltInRows.Scope(host, rows, runs);
    }

    private @Nullable String purge(String id, Instant asked, @Nullable String by, Consumer<String> beforehand) {
        var files = new FileRelease(id);
        boolean isGivenUp = false;
        for (int i = 0; i < TRIES; i++) {
            var entity = rows.read(id);
            if (entity.version() == 0 || Tombstone.is(entity)) {
                host.deleteDerived(rows.noun(), id, entity.version());
                return null;
            }
            var verdict = isGivenUp ? Verdict.MATCHES : rows.judge(id, entity);
            if (verdict == Verdict.UNDECIDED) {
                return Code.PURGE_UNDECIDED
                        + " it was deleted without a certain value for a field of the condition;"
                        + " read its history, and purge it by its id or by other fields";
            }
            if (verdict == Verdict.DIFFERS
                    || Objects.requireNonNull(entity.createdAt()).isAfter(asked)) {
                return "it has changed since the job began";
            }
            if (BuiltInRows.objection(scope(), entity, false) instanceof String reason) {
                return reason;
            }
            if (i == 0) {
                beforehand.accept(id);
            }
            // An ordinary deletion tells the run that waits for the answer.
            if (BuiltInRows.isOpenTask(rows.noun(), entity)) {
                isGivenUp = true;
                ask(id, new EntityCommand.Delete(), "purge of version " + entity.version(), by);
                continue;
            }
            files.readOn();
            boolean vanishes = rows.noun().fact() && mayVanish(id, entity) && !mayBeRepeated(id);
            if (replace(id, entity, vanishes ? Tombstone.NONE : Tombstone.BARRING, by)) {
                return null;
            }
        }
        return "it is written all the time; pause the rule that writes it, and purge it again";
    }

    /** Purges an entity that has expired, or removes a tombstone, unless a run still needs it. Returns whether an entity has gone. */
    boolean expire(String id) {
        var entity = rows.read(id);
        if (Tombstone.is(entity)) {
            if (mayVanish(id, entity) && !mayBeRepeated(id)) {
                replace(id, entity, Tombstone.NONE, null);
            }
            return false;
        }
        if (!rows.has(id, entity)
                || BuiltInRows.objection(scope(), entity, true) != null
                || !runs.about(id).isEmpty()
                || hasUnrecordedStep(id)) {
            return false;
        }
        new FileRelease(id).readOn();
        return replace(
                id,
                entity,
                barsRuns(id) ? Tombstone.BARRING : mayVanish(id, entity) ? Tombstone.NONE : Tombstone.PLAIN,
                null);
    }

    /** Releases the files of a history. It reads each event once, so that it can catch up with a busy entity. */
    private final class FileRelease {
        private final String id;
        private long read;

        FileRelease(String id) {
            this.id = id;
        }

        void readOn() {
            var files = new HashSet<String>();
            events(id, read).forEach(event -> {
                files.addAll(FileIds.mentioned(event.change()));
                read = event.version();
            });
            files.forEach(host::releaseFile);
        }
    }

    private Stream<EntityEvent> events(String id, long from) {
        return HistorySource.events(
                after -> await(host.store().history(rows.noun().name(), id, Math.max(from, after), Parallel.PAGE)));
    }

    private boolean mayBeRepeated(String id) {
        return barsRuns(id) || hasUnrecordedStep(id);
    }

    private boolean barsRuns(String id) {
        return events(id, 0)
                .limit(1)
                .anyMatch(first -> Tombstone.of(first) == Tombstone.BARRING && runs.anyUntil(first.time()));
    }

    private boolean hasUnrecordedStep(String id) {
        return events(id, 0).anyMatch(event -> runs.mayRepeat(event.key()));
    }

    /** Whether a new entity with this id could begin at version 1. */
    private boolean mayVanish(String id, EntityState entity) {
        var noun = rows.noun();
        boolean leavesNothing = Tombstone.is(entity)
                || !(UniqueValues.any(noun) || Meaning.any(noun) || entity.version() >= HistoryCheckpoint.INTERVAL);

        return leavesNothing
                && !vectorOutlastsRow(host.store(), entity.version())
                && age(entity).compareTo(SETTLED) > 0
                && !hasMessages(id, entity)
                && !mayHaveMessagesOfRemovedTriggers(id, entity);
    }

    /**
     * Whether the vector of this version stays when its row is deleted, as on Cassandra, which orders vectors by their
     * versions. Any noun may have one from an earlier release.
     */
    public static boolean vectorOutlastsRow(Store store, long version) {
        return !store.indexesSubjects() && version > MOST_VERSIONS_OF_VECTORS;
    }

    private Duration age(EntityState entity) {
        return Duration.between(Objects.requireNonNull(entity.updatedAt()), host.now());
    }

    // After a rollback, such a message would make that of a new entity look like a duplicate.
    private boolean mayHaveMessagesOfRemovedTriggers(String id, EntityState entity) {
        if (!host.store().indexesSubjects()) {
            return age(entity).compareTo(host.usualPeriod()) <= 0
                    || !runs.about(id).isEmpty();
        }
        return changeMessages(id)
                .anyMatch(message -> message.type().startsWith(rows.noun().name() + "."));
    }

    private Stream<Message> changeMessages(String id) {
        return Page.all(cursor -> await(host.store().messagesAbout(id, null, null, Parallel.PAGE, cursor)))
                .map(logged -> logged.message())
                .filter(message -> message.source().equals(Message.DB));
    }

    private boolean hasMessages(String id, EntityState entity) {
        var store = host.store();
        // Beyond a few versions the index is cheaper. It may also find the messages of another noun with this id.
        if (store.indexesSubjects() && entity.version() > HistoryCheckpoint.INTERVAL) {
            return changeMessages(id).findAny().isPresent();
        }
        return LongStream.iterate(entity.version(), version -> version > 0, version -> version - 1)
                .boxed()
                .flatMap(version -> Triggers.messageIds(host.model(), rows.noun(), id, version))
                .anyMatch(message -> await(store.message(Message.DB, message)).isPresent());
    }

    /** Returns false if the entity was written meanwhile. */
    private boolean replace(String id, EntityState entity, Tombstone leaves, @Nullable String by) {
        if (leaves == Tombstone.NONE) {
            // Afterwards the id may belong to a new entity.
            host.deleteDerived(rows.noun(), id, entity.version());
        }
        var command = new EntityCommand.Purge(leaves, entity.version(), Objects.requireNonNull(entity.updatedAt()));
        boolean isDone = ask(id, command, "purge", by);
        if (isDone && leaves != Tombstone.NONE) {
            host.deleteDerived(rows.noun(), id, entity.version() + 1);
        }
        return isDone;
    }

    private boolean ask(String id, EntityCommand command, String key, @Nullable String by) {
        var answer = host.ask(new RunHost.EntityRequest(
                rows.noun(), id, command, new StepKey(key, 0, ""), false, Cause.ofCaller(by), 0, host.now(), false));
        if (answer instanceof RunHost.EntityAnswer.Unavailable(var detail)) {
            throw new KontorException(Code.NODE_UNAVAILABLE, detail);
        }
        return answer instanceof RunHost.EntityAnswer.Done;
    }
}

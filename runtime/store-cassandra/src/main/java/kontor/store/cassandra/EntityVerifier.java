package kontor.store.cassandra;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.UniqueValues;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.cql.Parallel;
import kontor.store.cassandra.entity.NounTables;
import kontor.store.cassandra.entity.UniqueTable;
import kontor.store.cassandra.query.EntityReads;
import kontor.store.journal.JournalStore;
import kontor.store.journal.JournalStore.EntityId;
import org.jspecify.annotations.Nullable;

/**
 * Verifies entities: hash chains, rows, and claims of unique values. Nodes may write concurrently, and a write reaches
 * the tables row by row, so a suspected fault is checked again before it is reported.
 */
final class EntityVerifier {
    private static final int PAGE = 500;
    private static final int CONCURRENCY = 8;
    private static final int ATTEMPTS = 4;
    private static final long PAUSE_MILLIS = 500;

    private final Cql cql;
    private final NounTables nouns;
    private final EntityReads reads;
    private final UniqueTable unique;

    EntityVerifier(Cql cql, NounTables nouns, UniqueTable unique) {
        this.cql = cql;
        this.nouns = nouns;
        this.reads = new EntityReads(cql, nouns);
        this.unique = unique;
    }

    /** See {@link JournalStore#verify}. */
    CompletionStage<List<String>> verify(LongConsumer progress) {
        return verifyFrom(null, 0, progress, new ArrayList<>());
    }

    private CompletionStage<List<String>> verifyFrom(
            @Nullable EntityId after, long done, LongConsumer progress, List<String> problems) {
        return reads.entities(after, PAGE)
                .thenCompose(page -> Parallel.each(
                                page,
                                CONCURRENCY,
                                one -> checkWithRetries(one, 1).thenAccept(problem -> {
                                    synchronized (problems) {
                                        problem.filter(_ -> problems.size() < JournalStore.MOST_PROBLEMS)
                                                .ifPresent(problems::add);
                                    }
                                }))
                        .thenCompose(_ -> {
                            progress.accept(done + page.size());
                            return page.size() < PAGE || problems.size() >= JournalStore.MOST_PROBLEMS
                                    ? CompletableFuture.completedStage(problems)
                                    : verifyFrom(page.getLast(), done + page.size(), progress, problems);
                        }));
    }

    private CompletionStage<Optional<String>> checkWithRetries(EntityId entity, int attempt) {
        return check(entity)
                .thenCompose(problem -> problem.isEmpty() || attempt == ATTEMPTS
                        ? CompletableFuture.completedStage(problem)
                        : pause().thenCompose(_ -> checkWithRetries(entity, attempt + 1)));
    }

    private static CompletionStage<Void> pause() {
        return new CompletableFuture<Void>().completeOnTimeout(null, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    private CompletionStage<Optional<String>> check(EntityId entity) {
        return reads.entity(entity.noun(), entity.id())
                .thenCompose(row -> row.isEmpty()
                        ? CompletableFuture.completedStage(Optional.empty())
                        : check(entity, row.get(), EntityState.NONE));
    }

    // Folds the entity's events up to the row's version, a page at a time.
    private CompletionStage<Optional<String>> check(EntityId entity, EntityState row, EntityState folded) {
        var name = entity.noun() + " '" + entity.id() + "'";
        if (folded.version() == row.version()) {
            return folded.equals(row)
                    ? checkClaims(entity, row, name)
                    : problem(name + ": its row differs from its history; `kontor rebuild " + entity.noun()
                            + "` rebuilds it");
        }
        int limit = (int) Math.min(PAGE, row.version() - folded.version());
        return reads.history(entity.noun(), entity.id(), folded.version(), limit)
                .thenCompose(events -> {
                    if (events.isEmpty()) {
                        return problem(name + ": its row is at version " + row.version() + ", its history at "
                                + folded.version());
                    }
                    var before = folded.version() == 0 ? "" : folded.hash();
                    long version = folded.version();
                    for (var event : events) {
                        version++;
                        if (event.version() != version) {
                            return problem(name + ": version " + version + " is missing from its history (found "
                                    + event.version() + ")");
                        }
                        if (!Entities.chained(before, event)) {
                            return problem(name + ": the hash of version " + version
                                    + " does not follow from what is recorded");
                        }
                        before = event.hash();
                    }
                    return check(
                            entity, row, Entities.fold(nouns.get(entity.noun()).noun(), folded, events));
                });
    }

    private CompletionStage<Optional<String>> checkClaims(EntityId entity, EntityState row, String name) {
        var table = nouns.get(entity.noun());
        var held = UniqueValues.held(table.noun(), row);
        return Parallel.all(
                        held, value -> unique.owner(table.storedName(), table.storedName(value.field()), value.text()))
                .thenApply(owners -> {
                    for (int i = 0; i < held.size(); i++) {
                        var value = held.get(i);
                        var owner = owners.get(i);
                        var its = name + ": its " + value.field() + " '" + value.text() + "' ";
                        if (owner.isEmpty()) {
                            return Optional.of(
                                    its + "is claimed by nobody; `kontor rebuild " + entity.noun() + "` claims it");
                        }
                        if (!owner.get().equals(entity.id())) {
                            return Optional.of(its + "is claimed by '" + owner.get()
                                    + "', and only one may have it; change one of the two");
                        }
                    }
                    return Optional.empty();
                });
    }

    private static CompletionStage<Optional<String>> problem(String problem) {
        return CompletableFuture.completedStage(Optional.of(problem));
    }
}

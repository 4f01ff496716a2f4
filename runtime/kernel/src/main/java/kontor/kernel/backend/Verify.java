package kontor.kernel.backend;

import static java.util.concurrent.CompletableFuture.completedStage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store.Claim;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Checks the hash chain, the row and the claims of every entity, and gives a sentence for the first problem of each. */
public final class Verify {
    /** The maximum number of problems that are reported. */
    public static final int MOST_PROBLEMS = 100;

    /** The refusals that say nothing about the data. They fail the check, and are no problem of an entity. */
    private static final List<Code> UNANSWERED = List.of(
            Code.STORE_CLOSED,
            Code.STORE_OVERLOADED,
            Code.READ_TOO_SLOW,
            Code.CASSANDRA_UNREACHABLE,
            Code.POSTGRES_UNREACHABLE,
            Code.COMMIT_NOT_REPLICATED,
            Code.COMMITS_LOST,
            Code.TOO_MANY_TOMBSTONES);

    private final EntityRows rows;
    private final List<String> problems = new ArrayList<>();
    private long done;
    private @Nullable String pageStart;

    private Verify(EntityRows rows) {
        this.rows = rows;
    }

    /** Returns the problems of a noun, or of all nouns if it is null. */
    static CompletionStage<List<String>> all(EntityRows rows, @Nullable String only, LongConsumer progress) {
        var verify = new Verify(rows);
        var nouns = rows.nouns().models().stream()
                .map(NounModel::name)
                .filter(noun -> only == null || only.equals(noun))
                .toList();
        return Parallel.each(nouns, 1, noun -> verify.noun(noun, progress))
                .thenApply(_ -> verify.problems.stream().limit(MOST_PROBLEMS).toList());
    }

    private CompletionStage<Void> noun(String noun, LongConsumer progress) {
        return Parallel.pages(
                after -> {
                    pageStart = after;
                    return rows.idsAsStored(noun, after, Parallel.PAGE)
                            .thenApply(ids -> problems.size() < MOST_PROBLEMS ? ids : List.of());
                },
                ids -> page(noun, ids)
                        .thenCompose(found -> note(noun, ids, found))
                        .thenRun(() -> {
                            done += ids.size();
                            progress.accept(done);
                        }));
    }

    // A row may have expired since it was listed.
    private CompletionStage<Void> note(String noun, List<String> ids, List<Optional<String>> found) {
        if (found.stream().allMatch(Optional::isEmpty)) {
            return CompletableFuture.allOf();
        }
        return rows.idsAsStored(noun, pageStart, 2 * Parallel.PAGE).thenAccept(remaining -> {
            for (int i = 0; i < ids.size(); i++) {
                if (remaining.contains(ids.get(i))) {
                    found.get(i).ifPresent(problems::add);
                }
            }
        });
    }

    // A byte that breaks a row's or an event's JSON fails the whole page. Its entities are then read one by one.
    private CompletionStage<List<Optional<String>>> page(String noun, List<String> ids) {
        return rows.snapshot(store -> Parallel.all(ids, Parallel.GENTLY, id -> new Check(noun, id).repeated(store, 1)))
                .exceptionallyCompose(_ -> Parallel.all(ids, Parallel.GENTLY, id -> {
                    var check = new Check(noun, id);
                    return rows.snapshot(store -> check.repeated(store, 1)).exceptionally(check::unreadable);
                }));
    }

    /** Returns the claims that an entity must have. */
    static List<Claim> claimsOf(NounModel noun, String id, EntityState entity) {
        return UniqueValues.held(noun, entity).stream()
                .map(value -> UniqueValues.claim(noun, id, value, entity.version()))
                .toList();
    }

    static String claimedByOther(Claim claim, String owner) {
        return name(claim.noun(), claim.id()) + value(claim) + "is claimed by '" + owner
                + "', and only one may have it; change one of the two";
    }

    private static String name(String noun, String id) {
        return noun + " '" + id + "': ";
    }

    private static String value(Claim claim) {
        return "its " + claim.field() + " '" + claim.value() + "' ";
    }

    /** The check of one entity. */
    private final class Check {
        private final NounModel noun;
        private final String id;
        private boolean hasRow;
        private EntityState folded = EntityState.NONE;
        private @Nullable String broken;

        // A release may change the noun during a long check, and its rows with it.
        Check(String noun, String id) {
            this.noun = rows.nouns().model(noun);
            this.id = id;
        }

        CompletionStage<Optional<String>> repeated(Histories store, int times) {
            return store.entity(noun.name(), id)
                    .thenCompose(row -> row.isEmpty()
                            ? completedStage(Optional.of(name(noun.name(), id) + "its row is not found by its id"))
                            : history(store, row.get()))
                    .thenCompose(problem -> problem.isEmpty()
                            ? completedStage(problem)
                            : rows.awaitWrites(times)
                                    .thenCompose(again -> again
                                            ? new Check(noun.name(), id).repeated(store, times + 1)
                                            : completedStage(problem)));
        }

        private CompletionStage<Optional<String>> history(Histories store, EntityState row) {
            hasRow = true;
            return store.replay(noun.name(), id, row.version(), this::add).thenCompose(_ -> {
                var problem = broken == null ? difference(row) : broken;
                return problem == null ? claims(store) : completedStage(Optional.of(name(noun.name(), id) + problem));
            });
        }

        private void add(EntityEvent event) {
            if (broken != null) {
                return;
            }
            long version = folded.version() + 1;
            if (!Tombstone.follows(folded.version(), event)) {
                broken = "version " + version + " is missing from its history (found " + event.version() + ")";
            } else if (!Entities.chained(folded.hash(), event)) {
                broken = "the hash of version " + version + " does not follow from what is recorded";
            } else {
                folded = Entities.evolve(noun, folded, event);
            }
        }

        private @Nullable String difference(EntityState row) {
            if (folded.version() != row.version()) {
                return "its row is at version " + row.version() + ", its history at " + folded.version();
            }
            return folded.equals(row) || comparable(folded).equals(comparable(row))
                    ? null
                    : "its row differs from its history; `kontor rebuild " + noun.name() + "` rebuilds it";
        }

        private EntityState comparable(EntityState entity) {
            // A column keeps the decimal 1E+3, which an event's text has as the integer 1000.
            var state = entity.state() == null
                    ? Json.object()
                    : (ObjectNode) Json.parseOwn(Json.text(entity.state()).getBytes(StandardCharsets.UTF_8));
            // A migration skips deleted rows, whose column may hold null or 0.
            noun.fields().stream()
                    .filter(field -> Tombstone.is(entity)
                            || (entity.deleted() && field.evolution().fill() != null))
                    .forEach(field -> state.remove(field.name()));
            return new EntityState(
                    entity.version(), entity.createdAt(), entity.updatedAt(), entity.deleted(), state, entity.hash());
        }

        private CompletionStage<Optional<String>> claims(Histories store) {
            return Parallel.all(
                            claimsOf(noun, id, folded),
                            claim -> store.claimant(claim).thenApply(owner -> problem(claim, owner)))
                    .thenApply(found -> found.stream().flatMap(Optional::stream).findFirst());
        }

        private Optional<String> problem(Claim claim, Optional<String> owner) {
            return owner.isEmpty()
                    ? Optional.of(name(noun.name(), id) + value(claim) + "is not claimed; `kontor rebuild "
                            + noun.name() + "` claims it")
                    : owner.filter(other -> !other.equals(id)).map(other -> claimedByOther(claim, other));
        }

        // A parser's message would quote the data.
        Optional<String> unreadable(Throwable failure) {
            var cause = Futures.cause(failure);
            if (cause instanceof KontorException refusal
                    && UNANSWERED.stream().anyMatch(code -> code.is(refusal.code()))) {
                throw refusal;
            }
            var part = hasRow
                    ? "its history cannot be read at or after version " + (folded.version() + 1)
                    : "its row cannot be read";
            var reason = cause instanceof KontorException known
                    ? known.code()
                    : cause.getClass().getSimpleName();
            return Optional.of(name(noun.name(), id) + part + " (" + reason + ")");
        }
    }
}

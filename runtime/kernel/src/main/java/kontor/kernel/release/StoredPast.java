package kontor.kernel.release;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.PastState;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.Page;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.Retention;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/**
 * The record of a store that this process has open. Internal.
 *
 * @param model the model whose nouns the store has in use
 * @param isLive whether a node is running on the store, and so deletes old messages
 */
public record StoredPast(Store store, Model model, InstantSource clock, int shards, Duration retention, boolean isLive)
        implements Past {
    private static final int PAGE = 256;

    /** The reads that are under way at once, so that the business does not wait behind them. */
    private static final int AT_ONCE = 8;

    /** A run may start later than its message was stamped. */
    private static final Duration SLACK = Duration.ofMinutes(1);

    /** The place of a state among those that are listed, and the store's cursor within that state. */
    private static final Pattern CURSOR = Pattern.compile("(\\d)\\.(.+)?");

    @Override
    public Overview overview() {
        var time = clock.instant();
        var newest = await(store.messages(null, null, 1, null)).items().stream()
                .map(logged -> logged.message().accepted())
                .findFirst()
                .orElse(time);
        var now = newest.isAfter(time) ? newest : time;
        // Messages that are held for a wait are older than the complete part of the log.
        var complete = await(store.pruned()).latest().values().stream()
                .map(deleted -> deleted.plusNanos(1))
                .reduce(
                        keptSince((isLive ? now : newest).minus(retention)),
                        BinaryOperator.maxBy(Comparator.naturalOrder()));
        return new Overview(now, complete, shards, await(store.schedules()));
    }

    // Retention deletes late, and may have been longer. An old message that it would not spare shows how far it has
    // come.
    private Instant keptSince(Instant due) {
        long place = 0;
        for (var logged : await(store.messagesAfter(0, PAGE))) {
            place++;
            var accepted = logged.message().accepted();
            var runs = await(entry(logged, true)).runs().stream().map(Run::run);
            if (runs.allMatch(run -> Retention.isOver(run, accepted.plus(SLACK)))) {
                return logged.position() == place ? Instant.EPOCH : accepted.isBefore(due) ? accepted : due;
            }
        }
        return due;
    }

    @Override
    public Page<Entry> log(@Nullable String type, Instant since, @Nullable String cursor) {
        var page = await(store.forPeople().messages(type, since, PAGE, cursor));
        var entries = await(Parallel.all(page.items(), AT_ONCE, logged -> entry(logged, type == null)));
        return new Page<>(entries, page.cursor());
    }

    private CompletionStage<Entry> entry(LoggedMessage logged, boolean withRuns) {
        var briefs = withRuns ? logged.runs() : List.<Store.RunBrief>of();
        return Parallel.all(briefs, AT_ONCE, brief -> store.run(brief.id()))
                .thenApply(found -> new Entry(
                        logged.position(),
                        logged.message(),
                        found.stream()
                                .flatMap(Optional::stream)
                                .map(one -> new Run(one.run(), one.steps()))
                                .toList()));
    }

    @Override
    public Page<Open> open(@Nullable Instant at, @Nullable String cursor) {
        var states = at == null ? OpenRun.STATES : List.of(RunState.values());
        var place = CURSOR.matcher(cursor == null ? "0." : cursor);
        int state = place.matches() ? Integer.parseInt(place.group(1)) : states.size();
        if (state >= states.size()) {
            throw new KontorException(
                    Code.FOREIGN_CURSOR, "the cursor does not belong to this list; begin without one");
        }
        var page = await(store.forPeople().runs(states.get(state), null, PAGE, place.group(2)));
        var open = page.items().stream()
                .filter(run -> at == null || wasOpen(run, at))
                .toList();
        var nextState = state + 1 < states.size() ? (state + 1) + "." : null;
        return new Page<>(
                await(Parallel.all(open, AT_ONCE, run -> store.parked(run.id()))).stream()
                        .flatMap(Optional::stream)
                        .map(this::withEach)
                        .toList(),
                page.cursor() == null ? nextState : state + "." + page.cursor());
    }

    private static boolean wasOpen(RunRecord run, Instant at) {
        return run.startedAt().isBefore(at.plus(SLACK))
                && (run.endedAt() == null || !run.endedAt().isBefore(at));
    }

    private Open withEach(ShardSnapshot.ActiveRun one) {
        var isInEach = one.steps().stream().anyMatch(step -> StepKind.EACH.is(step) && step.outcome() == null);
        return new Open(
                new OpenRun(one.run(), one.message(), one.steps()),
                isInEach ? await(store.openEach(one.run().id())).orElse(null) : null);
    }

    @Override
    public List<Due> delayed(int shard, Instant until) {
        return await(store.due(shard, Instant.EPOCH, until)).stream()
                .filter(due -> due.message() != null)
                .toList();
    }

    @Override
    public EntityState entity(String name, String id, @Nullable Instant at) {
        var noun = model.noun(name);
        return noun == null
                ? EntityState.NONE
                : before(at, noun, id, await(store.entity(noun.name(), id)).orElse(EntityState.NONE));
    }

    private EntityState before(@Nullable Instant at, NounModel noun, String id, EntityState present) {
        if (at == null || present.updatedAt() == null || present.updatedAt().isBefore(at)) {
            return present;
        }
        return await(new PastState(store, noun, id).at(at.minusNanos(1)));
    }

    @Override
    public List<EntityEvent> history(String name, String id, long after) {
        var noun = model.noun(name);
        return noun == null ? List.of() : await(store.history(noun.name(), id, after, PAGE));
    }

    @Override
    public Page<EntityRow> rows(String name, JsonNode where, @Nullable Instant at, @Nullable String cursor) {
        var noun = model.noun(name);
        if (noun == null) {
            return new Page<>(List.of(), null);
        }
        var page = await(store.forPeople().rows(noun.name(), filter(noun, where), List.of(), PAGE, cursor));
        return new Page<>(
                page.items().stream()
                        .map(row -> new EntityRow(row.id(), before(at, noun, row.id(), row.entity())))
                        .toList(),
                page.cursor());
    }

    // Edited code may ask for a field that the store does not have yet.
    private static Filter filter(NounModel noun, JsonNode where) {
        try {
            return Filters.parse(where, noun);
        } catch (KontorException e) {
            return Filter.EVERY;
        }
    }

    @Override
    public Optional<String> claimant(String name, String field, String value) {
        var noun = model.noun(name);
        var known = noun == null ? null : noun.shape().field(field);
        return noun == null || known == null || !known.unique()
                ? Optional.empty()
                : await(store.claimant(new Store.Claim(noun.name(), known.name(), value, "", 0)));
    }
}

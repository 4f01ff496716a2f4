package kontor.pekko;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import kontor.kernel.entity.EntityState;
import kontor.kernel.flow.FlowFigures;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.model.RuleModel.Listens;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.ScheduleRow;
import kontor.kernel.run.DryRun;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Effect.Result;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardMachine;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** The {@link Gateway} of this node: reads from the store, and sends commands to the shards. */
final class LocalGateway implements Gateway {
    private final Parts parts;
    private final Membership membership;
    private final @Nullable Reach reach;
    private final Duplicates duplicates;
    private final Fronts fronts;
    private final FlowQueries flow;

    LocalGateway(Parts parts, Membership membership, @Nullable Reach reach) {
        this.parts = parts;
        this.membership = membership;
        this.reach = reach;
        this.duplicates = new Duplicates(parts);
        this.fronts = new Fronts(parts, membership, duplicates);
        this.flow = new FlowQueries(parts, fronts);
    }

    // --- messages

    @Override
    public CompletionStage<List<Admitted>> submit(List<Message> messages, Duration wait, boolean fresh) {
        var full = parts.store().diskFull();
        if (full != null) {
            return CompletableFuture.failedStage(full);
        }
        if (fresh && messages.size() == 1) {
            var message = messages.getFirst();
            return fronts.submitFresh(shard(message.subject()), message, wait)
                    .thenCompose(results -> admitted(results.getFirst(), wait).thenApply(List::of));
        }
        return duplicates.oneAtATime(messages, () -> known(messages, wait));
    }

    private int shard(String subject) {
        return Ids.shard(subject, parts.settings().shards());
    }

    // Messages that the store already has are answered from it. The others go to their shards.
    private CompletionStage<List<Admitted>> known(List<Message> messages, Duration wait) {
        return each(messages, message -> parts.store().message(message.source(), message.id()))
                .thenCompose(found -> {
                    for (int i = 0; i < messages.size(); i++) {
                        var before = found.get(i);
                        if (before.isPresent()) {
                            Duplicates.refuseConflict(
                                    messages.get(i),
                                    parts.model().translate(before.get().message()));
                        }
                    }
                    return submitNew(messages, found, wait);
                });
    }

    private CompletionStage<List<Admitted>> submitNew(
            List<Message> messages, List<Optional<LoggedMessage>> found, Duration wait) {
        Map<Integer, List<Message>> byShard = new TreeMap<>();
        for (int i = 0; i < messages.size(); i++) {
            if (found.get(i).isEmpty()) {
                byShard.computeIfAbsent(shard(messages.get(i).subject()), _ -> new ArrayList<>())
                        .add(messages.get(i));
            }
        }
        var portions = new ArrayList<Portion>();
        byShard.forEach((shard, some) ->
                FrameBatches.ofMessages(some).forEach(portion -> portions.add(new Portion(shard, portion))));
        // A whole batch gets one timestamp, whichever shard takes its part first.
        var stamp = messages.size() > 1 ? parts.stamps().stamp(parts.clock().instant()) : null;
        var asked = each(portions, portion -> fronts.submit(portion.shard(), portion.messages(), stamp, wait));
        return asked.thenCompose(answers -> {
            var results = new HashMap<String, Result>();
            answers.forEach(
                    list -> list.forEach(result -> results.put(result.message().identity(), result)));
            return each(messages, message -> {
                var result = results.get(message.identity());
                return result == null ? duplicates.again(message, wait) : admitted(result, wait);
            });
        });
    }

    /** Messages that go to a shard in one request. */
    private record Portion(int shard, List<Message> messages) {}

    private CompletionStage<Admitted> admitted(Result result, Duration wait) {
        return switch (result) {
            case Result.Taken(var message, var done, var runs, var answer) ->
                CompletableFuture.completedStage(new Admitted(
                        message.id(), message.type(), false, done, runs, answer, RunTraces.placeOf(message, parts)));
            case Result.Duplicate(var message) -> duplicates.again(message, wait);
            // The hashes differ. Only a comparison with the original shows whether the contents do.
            case Result.Conflict(var message) -> duplicates.again(message, wait);
            case Result.Full(var message) ->
                CompletableFuture.failedStage(new KontorException(
                        "KON-1503",
                        "too much is under way for messages like " + message.type() + "; try again in a moment"));
        };
    }

    /** Starts an action for each item, and collects the results in order. */
    static <A, B> CompletionStage<List<B>> each(List<A> items, Function<A, CompletionStage<B>> action) {
        if (items.size() == 1) {
            return action.apply(items.getFirst()).thenApply(List::of);
        }
        var stages = items.stream()
                .map(action)
                .map(CompletionStage::toCompletableFuture)
                .toList();
        return CompletableFuture.allOf(stages.toArray(CompletableFuture[]::new))
                .thenApply(_ -> stages.stream().map(CompletableFuture::join).toList());
    }

    // --- runs

    @Override
    public CompletionStage<RunState> operate(String run, Operation operation) {
        return operate(run, operation, null);
    }

    @Override
    public CompletionStage<RunState> operate(String run, Operation operation, @Nullable String by) {
        return parts.store().parked(run).thenCompose(found -> {
            if (found.isEmpty()) {
                return CompletableFuture.failedStage(ShardMachine.noRun(run));
            }
            int shard = found.get().run().shard();
            var checked =
                    operation == Operation.NEWEST ? requireForcible(run) : CompletableFuture.<Void>completedStage(null);
            return checked.thenCompose(_ -> fronts.<Effect.Operated>ask(
                            replyTo -> new Routed.Operate(shard, run, operation, by, replyTo), Fronts.PATIENCE))
                    .thenApply(LocalGateway::operated);
        });
    }

    private CompletionStage<Void> requireForcible(String run) {
        return OpenRun.read(parts.store(), run)
                .thenCompose(open -> DryRun.obstacleToForcing(
                                parts.model(),
                                open.orElseThrow(() -> ShardMachine.noRun(run)),
                                Thread::startVirtualThread)
                        .completeOnTimeout(
                                Optional.of("its replay does not end"), Fronts.PATIENCE.toSeconds(), TimeUnit.SECONDS))
                .thenAccept(obstacle -> {
                    if (obstacle.isPresent()) {
                        throw new KontorException(
                                "KON-1410",
                                "the run cannot be moved to the newest code: " + obstacle.get()
                                        + ". Only the values of recorded steps may differ; leave it with its release, or cancel it");
                    }
                });
    }

    private static RunState operated(Effect.Operated operated) {
        if (operated.refused() != null) {
            throw operated.refused();
        }
        return operated.state() == null ? RunState.RUNNING : operated.state();
    }

    // --- schedules

    @Override
    public CompletionStage<List<ScheduleView>> schedules() {
        return parts.store().schedules().thenApply(rows -> {
            var known = new HashMap<String, ScheduleRow>();
            rows.forEach(row -> known.put(row.rule(), row));
            var now = parts.clock().instant();
            var views = new ArrayList<ScheduleView>();
            for (var rule : parts.model().rules()) {
                if (rule.listens() instanceof Listens.Ticks ticks) {
                    var row = known.getOrDefault(
                            parts.model().firstNameOf(rule.name()), new ScheduleRow(rule.name(), false, List.of()));
                    var cron = ticks.cron();
                    var next = row.paused() ? null : cron.next(now).orElse(null);
                    views.add(new ScheduleView(
                            rule.name(), cron.expression(), cron.zone().getId(), next, row.paused(), row.changes()));
                }
            }
            return views;
        });
    }

    @Override
    public CompletionStage<Admitted> tickNow(String rule) {
        return tickNow(rule, null);
    }

    @Override
    public CompletionStage<Admitted> tickNow(String name, @Nullable String by) {
        var rule = parts.model().firstNameOf(name);
        return fronts.<Object>ask(
                        replyTo -> new Routed.Command(shard(rule), new ShardCommand.TickNow(rule, by, replyTo)),
                        Fronts.PATIENCE)
                .thenCompose(answer -> switch (answer) {
                    case Effect.Submitted submitted ->
                        admitted(submitted.results().getFirst(), Duration.ZERO);
                    case Effect.Operated operated -> CompletableFuture.failedStage(refusal(operated));
                    default -> throw new IllegalStateException("an answer to a tick: " + answer);
                });
    }

    private static KontorException refusal(Effect.Operated operated) {
        return operated.refused() == null ? new KontorException("KON-1500", "no answer") : operated.refused();
    }

    @Override
    public CompletionStage<Void> pause(String rule, boolean paused) {
        return pause(rule, paused, null);
    }

    @Override
    public CompletionStage<Void> pause(String name, boolean paused, @Nullable String by) {
        var rule = parts.model().firstNameOf(name);
        return fronts.<Effect.Operated>ask(
                        replyTo -> new Routed.Command(shard(rule), new ShardCommand.Pause(rule, paused, by, replyTo)),
                        Fronts.PATIENCE)
                .thenAccept(LocalGateway::operated);
    }

    // --- the node

    @Override
    public AutoCloseable listen(Consumer<LoggedMessage> listener) {
        return parts.live().listen(listener);
    }

    @Override
    public Map<String, String> notReady() {
        var problems = new TreeMap<String, String>();
        if (reach == null) {
            var up = parts.status().shardsUp();
            if (up < parts.settings().shards()) {
                problems.put("shards", up + " of " + parts.settings().shards() + " shards are up");
            }
        } else {
            put(problems, "shards", reach.trouble());
            put(problems, "cluster", membership.trouble());
        }
        put(problems, "store", parts.store().trouble());
        return problems;
    }

    private static void put(Map<String, String> problems, String part, @Nullable String trouble) {
        if (trouble != null) {
            problems.put(part, trouble);
        }
    }

    @Override
    public CompletionStage<Optional<EntityState>> live(String noun, String id) {
        var model = parts.model().noun(noun);
        if (model == null || model.fact()) {
            return parts.store().entity(noun, id);
        }
        return fronts.<EntityState>ask(
                        replyTo -> new Routed.Look(model.firstName(), id, replyTo.narrow()), Fronts.PATIENCE)
                .thenApply(Optional::of);
    }

    @Override
    public Map<String, Double> figures() {
        var figures = parts.status().figures();
        figures.put("messages_dropped_total", (double) parts.traffic().dropped());
        return figures;
    }

    @Override
    public CompletionStage<FlowFigures> flow() {
        return flow.figures();
    }

    @Override
    public CompletionStage<FlowFigures.Place> placeOf(int shard, String run) {
        return flow.placeOf(shard, run);
    }

    @Override
    public List<Member> members() {
        return membership.members(parts.status().shardsUp());
    }
}

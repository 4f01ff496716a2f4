package kontor.kernel.shard;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store;
import kontor.kernel.run.Refusals;
import kontor.kernel.shard.children.PageVisits;
import kontor.kernel.shard.children.UnwantedCommands;
import kontor.kernel.shard.messages.DelayedMessages;
import kontor.kernel.shard.messages.Inbox;
import kontor.kernel.where.FilterTranslation;
import kontor.kernel.where.WaitQueries;
import kontor.kernel.where.Wanted;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;

/** Carries out the effects with which a shard reads the store. Each result is a command for the shard. */
public final class ShardQueries {
    private final Model model;
    private final Store store;

    public ShardQueries(Model model, Store store) {
        this.model = model;
        this.store = store;
    }

    /** Reads a suspended run, a delayed message or the runs of a page or a command. A failure is to be reported as {@link ShardCommand.NotLoaded}. */
    public CompletionStage<ShardCommand> load(String run) {
        if (run.startsWith(DelayedMessages.KEY)) {
            return DelayedMessages.load(store, run);
        }
        if (run.startsWith(PageVisits.KEY)) {
            return runsOf(run, PageVisits.KEY, _ -> true);
        }
        if (run.startsWith(UnwantedCommands.KEY)) {
            return runsOf(run, UnwantedCommands.KEY, one -> UnwantedCommands.isCancelled(model, one));
        }
        return store.parked(run)
                .thenApply(found -> found.isPresent()
                        ? new ShardCommand.Loaded(found.get())
                        : new ShardCommand.NotLoaded(run, true));
    }

    private CompletionStage<ShardCommand> runsOf(String key, String prefix, Predicate<Store.RunBrief> test) {
        return store.message(Message.RUNS, key.substring(prefix.length()))
                .thenApply(found -> new ShardCommand.RunsOfPage(
                        key,
                        found.stream()
                                .flatMap(logged -> logged.runs().stream())
                                .filter(test)
                                .map(Store.RunBrief::id)
                                .toList()));
    }

    /** Reads the next ids of an {@code each}; fails with KON-1111 if no vocabulary has its noun. */
    public CompletionStage<ShardCommand> page(Effect.ReadPage page) {
        var state = page.state();
        if (state.branches() != null) {
            return withParent(page, CompletableFuture.completedStage(List.of()));
        }
        var noun = model.noun(state.noun());
        if (noun == null) {
            throw new KontorException(
                    Code.NOUN_NOT_LOADED,
                    "run " + page.run() + " visits " + state.noun()
                            + ", which no loaded vocabulary has; load it and start again");
        }
        return withParent(page, ids(page, noun));
    }

    private CompletionStage<ShardCommand> withParent(Effect.ReadPage page, CompletionStage<List<String>> read) {
        return read.thenCombine(
                        store.parked(page.run(), page.step()),
                        (ids, parent) -> parent.isPresent()
                                ? (ShardCommand) new ShardCommand.PageRead(parent.get(), page.step(), ids)
                                : new ShardCommand.NotLoaded(page.run(), true))
                .exceptionally(failure -> {
                    if (Futures.cause(failure) instanceof KontorException e && Refusals.areFinal(e.code(), false)) {
                        var refusal = new Refused(e.code(), String.valueOf(e.getMessage()));
                        return new ShardCommand.PageRefused(page.run(), page.step(), refusal);
                    }
                    throw new CompletionException(Futures.cause(failure));
                });
    }

    private CompletionStage<List<String>> ids(Effect.ReadPage page, NounModel noun) {
        var filter = FilterTranslation.recorded(noun, page.state().where());
        // A store may refuse a condition before it returns a stage.
        return CompletableFuture.completedFuture(filter)
                .thenCompose(_ -> store.ids(noun.name(), filter, page.state().after(), page.size()));
    }

    /** Looks for the message of a tick. */
    public CompletionStage<ShardCommand> tick(Effect.FindTick find) {
        return store.message(Message.SCHEDULES, Inbox.tickId(find.rule(), find.tick()))
                .thenApply(found -> new ShardCommand.TickFound(find, found.isPresent()));
    }

    /** Reads the waits that a message may end. */
    @ApiStatus.Internal
    public CompletionStage<ShardCommand> waits(Effect.FindWaits asked) {
        var queries = new WaitQueries(model, store);
        return store.message(asked.source(), asked.id())
                .thenCompose(found -> {
                    if (found.isEmpty()) {
                        return CompletableFuture.completedStage(List.<WaitQueries.Match>of());
                    }
                    var messages = List.of(found.get().message());
                    return queries.candidates(messages.getFirst().type(), messages)
                            .thenApply(waits -> queries.matches(waits, messages, Wanted::matches));
                })
                .thenApply(matches -> new ShardCommand.WaitsFound(
                        asked, matches.stream().map(WaitQueries.Match::waiting).toList()));
    }
}

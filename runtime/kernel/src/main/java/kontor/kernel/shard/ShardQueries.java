package kontor.kernel.shard;

import java.util.concurrent.CompletionStage;
import kontor.kernel.message.Message;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store;
import kontor.kernel.where.FilterTranslation;
import kontor.kernel.where.Filters;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Carries out the effects with which a shard reads the store. Each result is a command for the shard. */
public final class ShardQueries {
    private final Model model;
    private final Store store;

    public ShardQueries(Model model, Store store) {
        this.model = model;
        this.store = store;
    }

    /** Reads a suspended run. A failure is to be reported as {@link ShardCommand.NotLoaded}. */
    public CompletionStage<ShardCommand> load(String run) {
        return store.parked(run)
                .thenApply(found -> found.isPresent()
                        ? new ShardCommand.Loaded(found.get())
                        : new ShardCommand.NotLoaded(run, true));
    }

    /** Reads the next ids of an {@code each}; fails with KON-1111 if no vocabulary has its noun. */
    public CompletionStage<ShardCommand> page(Effect.ReadPage page) {
        var noun = model.noun(page.state().noun());
        if (noun == null) {
            throw new KontorException(
                    Code.NOUN_NOT_LOADED,
                    "run " + page.run() + " visits " + page.state().noun()
                            + ", which no loaded vocabulary has; load it and start again");
        }
        return store.ids(
                        noun.name(),
                        Filters.parse(
                                FilterTranslation.of(noun, noun, page.state().where()), noun),
                        page.state().after(),
                        page.size())
                .thenCombine(
                        store.parked(page.run()),
                        (ids, parent) -> parent.isPresent()
                                ? new ShardCommand.PageRead(parent.get(), page.step(), ids)
                                : new ShardCommand.NotLoaded(page.run(), true));
    }

    /** Looks for the message of a tick. */
    public CompletionStage<ShardCommand> tick(Effect.FindTick find) {
        return store.message(Message.SCHEDULES, Ticks.id(find.rule(), find.tick()))
                .thenApply(found -> new ShardCommand.TickFound(find, found.isPresent()));
    }
}

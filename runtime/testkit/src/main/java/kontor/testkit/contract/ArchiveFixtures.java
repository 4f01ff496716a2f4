package kontor.testkit.contract;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.deleted;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.openStep;
import static kontor.testkit.contract.StoreFixtures.run;
import static kontor.testkit.contract.StoreFixtures.step;
import static kontor.testkit.contract.StoreFixtures.updated;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kontor.kernel.archive.Archive;
import kontor.kernel.archive.Bookmark;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.ItemWriter;
import kontor.kernel.archive.Items;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.flow.GateId;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.flow.Notice;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store;
import kontor.kernel.port.Write;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.where.WaitAddress;

/** A store with something of every kind, and the changes that follow. */
public final class ArchiveFixtures {
    static final int SHARD = 3;
    static final Store.Claim CLAIM = claim("a", "Ada", 7);

    private static final Stored A =
            StoreFixtures.createdInTransaction("a", "{'id': 'a', 'name': 'Ada', 'price': 1.50, 'tags': ['x']}", 1);
    private static final Stored PENDING =
            created("p", "{'id': 'p', 'name': 'Pia'}", 2, new Stored.Caused(message("caused", "p", 2), true));
    private static final RunRecord SLEEPER =
            run("r-1", SHARD, message("m-1", "x", 5), RunState.SLEEPING, at(9_000_000));
    private static final RunRecord WAITER = run("r-2", SHARD, message("m-1", "x", 5), RunState.WAITING, null);

    private ArchiveFixtures() {}

    static Store.Claim claim(String id, String value, long epoch) {
        return UniqueValues.claim(THING, id, new UniqueValues.Value("name", value), epoch, 1);
    }

    /** Fills an empty store. */
    public static void fill(Store store) {
        var changed = updated("a", A.after(), "{'views': 2}", 3);
        var gone = created("gone", "{'id': 'gone', 'name': 'Gus'}", 3);
        List.of(A, PENDING, changed, gone, deleted("gone", gone.after(), 4), first(), second())
                .forEach(write -> await(store.write(write)));
        await(store.claim(CLAIM));
        await(store.claim(claim("p", "Pia", 7)));
        await(store.embed("Thing", "a", 2, new float[] {0, 1, 0}));
        await(store.embed("Thing", "p", 1, new float[3]));
    }

    private static Write first() {
        var message = message("m-1", "x", 5);
        var ended = run("r-3", SHARD, message, RunState.COMPLETED, null);
        var wanted = Map.of("n", "1");
        var leave = new GateSignal.Leave(new GateId("Rule.of", GateId.TURN, ""), "r-3", false);
        var notice = new Notice(3, new GateSignal.Inherit(List.of(), step(0, 5), RunState.RUNNING, null, leave));
        return record(
                1,
                new ShardEvent.Accepted(
                        message, List.of(SLEEPER, WAITER, ended.ended(RunState.COMPLETED, at(6), null, Json.of(null)))),
                new ShardEvent.Stepped("r-1", List.of(step(0, 5), openStep(1, 6))),
                new ShardEvent.Stepped("r-3", List.of(step(0, 5))),
                new ShardEvent.Awaiting("r-2", 0, "Thing.asked", wanted, at(5), WaitAddress.of("Thing.asked", wanted)),
                new ShardEvent.EachMoved(
                        "r-2", 1, new EachState("Thing", Json.object(), "a", false, 1, List.of(0), 0, 0)),
                new ShardEvent.FlowMoved(notice.name(), notice),
                new ShardEvent.Taken(1, 9),
                posted(1, 1),
                posted(1, 2),
                posted(2, 1),
                new ShardEvent.Delivered(1, 1),
                new ShardEvent.Delivered(2, 1),
                new ShardEvent.Delayed(message("later", "x", 5), at(80_000_000)),
                new ShardEvent.Scheduled("Rule.nightly", "0 3 * * *", at(0)),
                new ShardEvent.Ticked("Rule.nightly", at(5), "r-3"));
    }

    private static Write second() {
        var events = new ArrayList<ShardEvent>(List.of(new ShardEvent.Accepted(message("m-2", "x", 7), List.of())));
        StoreFixtures.transactionRows().forEach(row -> events.add(new ShardEvent.FlowMoved(row.name(), row)));
        return new ShardRecord(SHARD, 2, 1, events);
    }

    /** Returns writes that change an item of each kind in a store that was filled. */
    static List<Write> changes() {
        int shard = Ids.shard("p", SHARDS);
        var caused = run("r-4", shard, message("caused", "p", 2), RunState.RUNNING, null);
        var dispatched = new ShardEvent.Dispatched(caused.source(), "caused", List.of(caused));
        var message = message("m-3", "x", 9);
        return List.of(
                updated("p", PENDING.after(), "{'views': 5}", 8),
                record(
                        3,
                        new ShardEvent.Accepted(message, List.of(run("r-5", SHARD, message, RunState.RUNNING, null))),
                        new ShardEvent.Moved(SLEEPER.until(RunState.SLEEPING, at(9_100_000))),
                        new ShardEvent.Stepped("r-1", List.of(step(1, 8))),
                        new ShardEvent.AwaitingOver("r-2", 0),
                        new ShardEvent.EachMoved("r-2", 1, null),
                        new ShardEvent.Undelayed("later"),
                        new ShardEvent.Delivered(1, 2),
                        posted(2, 2),
                        new ShardEvent.Paused("Rule.nightly", true)),
                new ShardRecord(shard, shard == SHARD ? 4 : 1, 1, List.of(dispatched)));
    }

    private static ShardEvent posted(int to, long sequence) {
        return new ShardEvent.Posted(to, sequence, new Envelope.Sent(message("s-" + to + sequence, "y", 5)));
    }

    private static Write record(long sequence, ShardEvent... events) {
        return new ShardRecord(SHARD, sequence, 1, List.of(events));
    }

    /** Returns all items, as they come back from their bytes. */
    static List<Item> items(Archive archive) {
        var items = new ArrayList<Item>();
        archive.reader(SHARDS).walk(Bookmark.START, item -> items.add(Items.item(Items.write(item))));
        return items;
    }

    /** Returns the items without what differs between stores: positions, and tables that earlier tests have left. */
    static List<String> texts(List<Item> items) {
        return items.stream()
                .filter(item -> !(item instanceof Item.Table))
                .map(item -> item instanceof Item.Logged one
                        ? new Item.Logged(one.shard(), 0, one.message(), one.pending(), one.runs())
                        : item)
                .map(item -> new String(Items.write(item), StandardCharsets.UTF_8))
                .toList();
    }

    static ItemWriter writer(Archive archive) {
        return archive.writer(SHARDS, () -> List.of(THING), ItemWriter.Renumbered.NONE);
    }
}

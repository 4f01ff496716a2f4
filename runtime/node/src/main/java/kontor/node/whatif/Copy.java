package kontor.node.whatif;

import static kontor.kernel.port.Futures.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.Message;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Store;
import kontor.kernel.port.Write;
import kontor.kernel.release.Past;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.Ticket;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;

/** A copy of production in memory: the real kernel on a virtual node with one shard. It only reads the store that it copies. */
final class Copy {
    private static final VirtualNode.Shape SHAPE = new VirtualNode.Shape(1, 100, 4, Duration.ofDays(1));

    /** The tasks between two reports of progress. */
    private static final int TASKS = 1_000;

    /** The writes after which finished work leaves memory. */
    private static final int SHED_AFTER = 50_000;

    /** Entities are not kept in memory twice, and a flood of sleepers has few threads at a time. */
    private static final Chance FRUGAL = new Chance() {
        @Override
        public boolean passivates() {
            return true;
        }

        @Override
        public int wakeWindow() {
            return 64;
        }
    };

    private final Model model;
    private final StartingRows rows;
    private final MemoryStore store;
    private final VirtualNode node;
    private final Script script;
    private int writes;

    /** The question that is asked of a copy: it guides the runs, and sees all that they do. */
    interface Script {
        /** Returns a new run, or the same with the id and the start of a recorded one. */
        default RunRecord named(RunRecord run, Message message) {
            return run;
        }

        /** Returns the guide of a run whose attempt begins. */
        Guide guide(Ticket ticket);

        /** Returns the time at which a run continues after a step that has ended at this time. */
        default Instant continued(String run, int step, Instant ended) {
            return ended;
        }

        void happened(ShardEvent event);

        /** Is called often while the copy works. It may throw to end the work. */
        void works(Instant time);

        /** Is called whenever the copy has done all that is possible at a time. */
        default void rests() {}
    }

    /** Creates a copy with these runs, delayed messages and schedules, which are events of its shard. */
    Copy(
            Release release,
            StartingRows rows,
            CopyFiles files,
            List<ShardEvent> contents,
            Map<String, Model> kept,
            Instant start,
            Script script) {
        this.model = release.model();
        this.rows = rows;
        this.script = script;
        this.store = new MemoryStore(model.nouns(), 1, rows);
        if (!contents.isEmpty()) {
            await(store.write(new ShardRecord(0, 1, 1, contents)));
        }
        var world = new SwitchedOff(script, release.settings(), files, this::now);
        this.node = new VirtualNode(SHAPE, model, store, world, FRUGAL, new Watcher(), start);
        kept.forEach(node::keep);
    }

    private final class Watcher implements Witness {
        @Override
        public void wrote(Write write, Instant at) {
            writes++;
            if (write instanceof ShardRecord record) {
                record.events().forEach(script::happened);
            } else {
                Write.entitiesOf(write).forEach(stored -> script.happened(new ShardEvent.EntityWritten(stored)));
            }
        }

        @Override
        public void refused(Write write, String why, Instant at) {
            throw new IllegalStateException("the copy has refused a write: " + why);
        }
    }

    /** Returns the events that put the delayed messages of production into a copy. */
    static Stream<ShardEvent.Delayed> delayed(Past past, Model model, int shards, Instant until) {
        return IntStream.range(0, shards)
                .mapToObj(shard -> past.delayed(shard, until))
                .flatMap(List::stream)
                .map(due -> new ShardEvent.Delayed(model.translate(Objects.requireNonNull(due.message())), due.at()));
    }

    /** Returns the first names of the rules that have a schedule. */
    static Stream<String> scheduled(Model model) {
        return model.rules().stream()
                .filter(rule -> rule.listens() instanceof RuleModel.Listens.Ticks)
                .map(rule -> model.firstNameOf(rule.name()));
    }

    Instant now() {
        return node.now();
    }

    /** Lets time pass, from timer to timer. */
    void advanceTo(Instant time) {
        settle();
        while (node.fireTimers(time)) {
            settle();
        }
        node.advanceTo(time);
    }

    // One tick may visit a million rows, so there is more to do between its tasks than after them.
    private void settle() {
        while (!node.isIdle()) {
            node.work(TASKS);
            rows.requireComplete();
            script.works(now());
            if (writes > SHED_AFTER) {
                writes = 0;
                store.shed(message -> model.isAwaited(message.type()));
            }
        }
        script.rests();
    }

    /** Plays a message or a tick that production has recorded. */
    void play(Message message) {
        if (message.source().equals(Message.SCHEDULES)) {
            node.tick(message);
        } else {
            var _ = node.submit(message.replyingTo(null));
        }
    }

    /** Repeats an operator's action, if the run is still in the copy. */
    void operate(String run, OperationRecord operation) {
        if (await(store.parked(run)).isPresent()) {
            var _ = node.operate(run, operation);
        }
    }

    Optional<Message> message(String source, String id) {
        return await(store.message(source, id)).map(Store.LoggedMessage::message);
    }

    EntityState entity(Row row) {
        var entity = await(store.entity(row.noun(), row.id())).orElse(EntityState.NONE);
        rows.requireComplete();
        return entity;
    }
}

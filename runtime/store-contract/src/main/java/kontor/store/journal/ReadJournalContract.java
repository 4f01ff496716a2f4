package kontor.store.journal;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.deleted;
import static kontor.testkit.contract.StoreFixtures.updated;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.LongStream;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Ids;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.store.journal.PlainJournal.Entry;
import kontor.store.journal.PlainJournal.Packed;
import kontor.testkit.contract.StoreFixtures;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.DeleteSnapshotSuccess;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SaveSnapshotSuccess;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.scaladsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Pekko Persistence Query, and a program's own persistent actors, over every store. */
@Timeout(600)
public abstract class ReadJournalContract {
    private static final String X = Pid.entity("Thing", "x|y");

    private final Map<Integer, Long> epochs = new HashMap<>();
    private final BlockingQueue<Object> reports = new LinkedBlockingQueue<>();
    private JournalStore store;
    private ActorSystem system;
    private KontorReadJournal journal;

    /** An empty store with the noun {@link StoreFixtures#THING}. */
    protected abstract JournalStore empty();

    @BeforeEach
    void start() {
        store = empty();
        system = Systems.over(store);
        journal = Systems.journal(system);
    }

    @AfterEach
    void stop() {
        Systems.stop(system);
        store.close();
    }

    /** Writes events of one shard's entities in one record. */
    private void write(List<Stored> events) {
        int shard = events.getFirst().shard();
        long epoch = epochs.computeIfAbsent(shard, _ -> await(store.own(shard)));
        var written =
                events.stream().<ShardEvent>map(ShardEvent.EntityWritten::new).toList();
        await(store.write(new ShardRecord(shard, await(store.sequence(shard)) + 1, epoch, written)));
    }

    private static List<Stored> history(int length) {
        var events = new ArrayList<>(List.of(created("x|y", "{'id':'x','views':1}", 1)));
        while (events.size() < length) {
            int version = events.size() + 1;
            events.add(updated("x|y", events.getLast().after(), "{'views':" + version + "}", version));
        }
        return events;
    }

    private <T> List<T> all(Source<T, ?> source) {
        return await(source.runWith(Sink.seq(), system));
    }

    private List<Long> numbers(String id, long from, long to) {
        return all(journal.currentEventsByPersistenceId(id, from, to).map(EventEnvelope::sequenceNr));
    }

    @Test
    void aHistoryOfManyPagesIsReadWholeOrBetweenBoundsOrFromAnOffset() {
        var written = history(1_100);
        write(written);

        var read = all(journal.currentEventsByPersistenceId(X, 0, Long.MAX_VALUE));
        assertThat(read)
                .extracting(EventEnvelope::event)
                .isEqualTo(written.stream().map(Stored::event).toList());
        assertThat(read)
                .extracting(EventEnvelope::offset)
                .isEqualTo(LongStream.rangeClosed(1, 1_100)
                        .mapToObj(Offset::sequence)
                        .toList());
        assertThat(read.getFirst().persistenceId()).isEqualTo(X);
        assertThat(read.getFirst().timestamp()).isEqualTo(at(1).toEpochMilli());

        long offset = ((Sequence) read.get(1_097).offset()).value();
        assertThat(numbers(X, offset + 1, Long.MAX_VALUE)).containsExactly(1_099L, 1_100L);
        assertThat(numbers(X, 999, 1_001)).containsExactly(999L, 1_000L, 1_001L);
        assertThat(numbers(X, 1_101, Long.MAX_VALUE)).isEmpty();
        assertThat(numbers(X, 5, 4)).isEmpty();
        assertThat(numbers(Pid.entity("Thing", "nobody"), 0, Long.MAX_VALUE)).isEmpty();
        assertThatThrownBy(() -> numbers(Pid.entity("Nothing", "x"), 0, 9)).hasMessageContaining("Nothing");

        CurrentEventsByPersistenceIdQuery forScala =
                PersistenceQuery.get(system).readJournalFor(KontorReadJournal.ID);
        assertThat(all(forScala.currentEventsByPersistenceId(X, 1, 2).asJava())).isEqualTo(read.subList(0, 2));
    }

    @Test
    void aLiveStreamWaitsForItsEntityAndFollowsItPastADeletionToItsBound() throws InterruptedException {
        var written = history(2);
        written.add(deleted("x|y", written.getLast().after(), 3));
        var current = journal.currentEventsByPersistenceId(X, 0, Long.MAX_VALUE);
        var live = journal.eventsByPersistenceId(X, 0, 3).runForeach(envelope -> reports.add(envelope.event()), system);

        for (var one : written) {
            write(List.of(one));
            assertThat(reports.take()).isEqualTo(one.event());
        }

        await(live);
        assertThat(reports).isEmpty();
        assertThat(all(current.map(
                        envelope -> ((EntityEvent) envelope.event()).kind().word())))
                .as("a query that was made before the events, and is run after them")
                .containsExactly("created", "updated", "deleted");
    }

    @Test
    void allPersistenceIdsAreListedButNotKontorsOwnDocuments() {
        var ids = StoreFixtures.ids(5_000).stream()
                .filter(id -> Ids.shard(id, StoreFixtures.SHARDS) == 3)
                .limit(520)
                .toList();
        var things = ids.stream().map(id -> created(id, "{'id':'x'}", 1)).toList();
        write(things);
        write(List.of(deleted(ids.getFirst(), things.getFirst().after(), 2)));
        var own = List.of("kontor|keys", "personal", "vector|Thing|x");
        for (var name : List.of("cart-1", own.get(0), own.get(1), own.get(2))) {
            await(store.plain().append(List.of(new Entry(name, 1, 0, "", "", new Packed(4, "", new byte[1]), null))));
        }

        var expected = new ArrayList<>(List.of("front|3"));
        ids.forEach(id -> expected.add(Pid.entity("Thing", id)));
        expected.add("cart-1");
        assertThat(all(journal.currentPersistenceIds())).hasSize(522).isEqualTo(expected);
        assertThat(numbers("front|3", 0, Long.MAX_VALUE)).isEmpty();
        assertThat(own)
                .allSatisfy(
                        name -> assertThatThrownBy(() -> numbers(name, 0, 9)).hasMessageContaining("is reserved"));
    }

    /** Persists what it is told, and reports what happens. */
    private final class Cart extends AbstractPersistentActor {
        private final String id;

        Cart(String id) {
            this.id = id;
        }

        @Override
        public String persistenceId() {
            return id;
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder()
                    .match(SnapshotOffer.class, offer -> reports.add(offer.snapshot()))
                    .match(RecoveryCompleted.class, _ -> reports.add("recovered " + lastSequenceNr()))
                    .matchAny(reports::add)
                    .build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchEquals("save", _ -> saveSnapshot("snapshot " + lastSequenceNr()))
                    .matchEquals("shrink", _ -> deleteMessages(1))
                    .matchEquals("discard", _ -> deleteSnapshot(2))
                    .match(SaveSnapshotSuccess.class, _ -> reports.add("saved"))
                    .match(DeleteMessagesSuccess.class, _ -> reports.add("shrunk"))
                    .match(DeleteSnapshotSuccess.class, _ -> reports.add("discarded"))
                    .matchAny(event -> persist(event, _ -> reports.add("kept " + lastSequenceNr())))
                    .build();
        }

        @Override
        public void onPersistRejected(Throwable cause, Object event, long sequence) {
            reports.add("rejected");
        }

        @Override
        public void onRecoveryFailure(Throwable cause, scala.Option<Object> event) {
            reports.add(String.valueOf(cause.getMessage()));
        }
    }

    private ActorRef cart(String id, Object... recovery) throws InterruptedException {
        var cart = system.actorOf(Props.create(Cart.class, () -> new Cart(id)));
        for (var report : recovery) {
            assertThat(reports.take()).isEqualTo(report);
        }
        return cart;
    }

    private Object ask(ActorRef cart, Object command) throws InterruptedException {
        cart.tell(command, ActorRef.noSender());
        return reports.take();
    }

    @Test
    void aProgramsOwnActorKeepsEventsAndSnapshots() throws InterruptedException {
        var cart = cart("cart-1", "recovered 0");
        assertThat(ask(cart, "tea")).isEqualTo("kept 1");
        assertThat(ask(cart, "milk")).isEqualTo("kept 2");
        assertThat(ask(cart, "save")).isEqualTo("saved");
        assertThat(ask(cart, "jam")).isEqualTo("kept 3");
        assertThat(ask(cart, new Object())).as("an event without a serializer").isEqualTo("rejected");

        cart = cart("cart-1", "snapshot 2", "jam", "recovered 3");
        assertThat(ask(cart, "shrink")).isEqualTo("shrunk");
        assertThat(ask(cart, "discard")).isEqualTo("discarded");

        cart("cart-1", "milk", "jam", "recovered 3");
        assertThat(all(journal.currentEventsByPersistenceId("cart-1", 0, 9).map(EventEnvelope::event)))
                .containsExactly("milk", "jam");
        cart("kontor|keys");
        assertThat(reports.take()).asString().contains("is reserved");
    }
}

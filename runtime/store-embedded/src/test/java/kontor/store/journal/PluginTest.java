package kontor.store.journal;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.updated;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kontor.kernel.entity.Stored;
import kontor.kernel.shard.Incarnation;
import kontor.kernel.shard.ShardCommand;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.AbstractPersistentActor;
import org.apache.pekko.persistence.Recovery;
import org.apache.pekko.persistence.RecoveryCompleted;
import org.apache.pekko.persistence.SnapshotOffer;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Persistent actors over the store: their events go to the shard's log, and they recover from rows or histories. */
@Tag("when-store-changes")
final class PluginTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Stored FIRST = created("a|b", "{'id':'x','views':1}", 1);
    private static final Stored SECOND = updated("a|b", FIRST.after(), "{'views':2}", 2);

    private final ActorSystem system = ActorSystem.create(
            "plugin",
            ConfigFactory.parseString(
                    "pekko { loglevel = OFF, persistence { journal.plugin = kontor.journal, snapshot-store.plugin = kontor.snapshots } }"));
    private final TestKit probe = new TestKit(system);
    private final EmbeddedStore store;

    PluginTest(@TempDir Path folder) {
        store = EmbeddedStore.open(folder, List.of(THING), SHARDS, Settings.standard());
        StoreExtension.get(system).install(store);
    }

    @AfterEach
    void stop() {
        Systems.stop(system);
        store.close();
    }

    /** Persists what it is told, and reports what happens. */
    private final class PersistingActor extends AbstractPersistentActor {
        private final Recovery recovery;

        PersistingActor(Recovery recovery) {
            this.recovery = recovery;
        }

        private void report(Object what) {
            probe.getRef().tell(what, self());
        }

        @Override
        public String persistenceId() {
            return Pid.entity("Thing", "a|b");
        }

        @Override
        public Recovery recovery() {
            return recovery;
        }

        @Override
        public Receive createReceiveRecover() {
            return receiveBuilder()
                    .match(SnapshotOffer.class, offer -> report(offer.snapshot()))
                    .match(RecoveryCompleted.class, _ -> report("recovered " + lastSequenceNr()))
                    .matchAny(this::report)
                    .build();
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .matchAny(event -> persist(event, _ -> report("kept " + lastSequenceNr())))
                    .build();
        }

        @Override
        public void onPersistRejected(Throwable cause, Object event, long sequence) {
            report("rejected");
        }
    }

    private ActorRef persistingActor(Recovery recovery) {
        return system.actorOf(Props.create(PersistingActor.class, () -> new PersistingActor(recovery)));
    }

    private void expect(Object... reports) {
        assertThat(probe.receiveN(reports.length, TIMEOUT)).containsExactly(reports);
    }

    @Test
    void anEventIsConfirmedOnceAppendedAndAnythingElseIsRejected() {
        var incarnation = new Incarnation(
                FIRST.shard(), SHARDS, store, command -> probe.getRef().tell(command, ActorRef.noSender()));
        var actor = persistingActor(Recovery.create());
        actor.tell(new Incarnation.Entry(incarnation, FIRST), ActorRef.noSender());
        actor.tell("a text", ActorRef.noSender());

        expect("recovered 0", new ShardCommand.Append(FIRST), "kept 1", "rejected");
        assertThat(store.entity("Thing", "a|b").toCompletableFuture().join()).isEmpty();
    }

    @Test
    void anEntityRecoversFromItsRowOrFromItsHistory() {
        store.write(FIRST);
        store.write(SECOND).toCompletableFuture().join();

        persistingActor(Recovery.create());
        expect(SECOND.after(), "recovered 2");
        persistingActor(Recovery.create(SnapshotSelectionCriteria.none()));
        expect(FIRST.event(), SECOND.event(), "recovered 2");
    }

    @Test
    void aNewEntityRecoversWithOneReadAndItsLaterRowIsFound() {
        long before = store.figures().get("store_reads_total").longValue();
        persistingActor(Recovery.create());
        expect("recovered 0");
        assertThat(store.figures().get("store_reads_total").longValue()).isEqualTo(before + 1);

        store.write(FIRST).toCompletableFuture().join();
        persistingActor(Recovery.create());
        expect(FIRST.after(), "recovered 1");
    }

    @Test
    void aRecoveryMayTakeAsLongAsItsSnapshot() {
        var config = system.settings().config();
        assertThat(config.getDuration("kontor.journal.recovery-event-timeout"))
                .isGreaterThan(config.getDuration("kontor.snapshots.circuit-breaker.call-timeout"));
    }
}

package kontor.store.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.DeleteMessagesSuccess;
import org.apache.pekko.persistence.JournalProtocol;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentEnvelope;
import org.apache.pekko.persistence.PersistentImpl;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The behaviour that Pekko specifies for a journal, with all its optional capabilities, over every store. Pekko's own {@code JournalSpec}
 * needs ScalaTest, so these tests speak the journal's protocol themselves.
 */
public abstract class JournalPluginContract {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final long ALL = Long.MAX_VALUE;
    private static final String CART = "cart";

    private JournalStore store;
    private ActorSystem system;
    private ActorRef journal;
    private TestKit probe;

    private record Replay(List<PersistentRepr> events, long highest) {
        List<Long> numbers() {
            return events.stream().map(PersistentRepr::sequenceNr).toList();
        }
    }

    /** An empty store. */
    protected abstract JournalStore empty();

    @BeforeEach
    void startWithFiveEventsOfWhichTwoAreWrittenAtomically() {
        store = empty();
        system = Systems.over(store);
        journal = Persistence.get(system).journalFor("", ConfigFactory.empty());
        probe = new TestKit(system);
        assertThat(write(List.of(atomic(event(1)), atomic(event(2)), atomic(event(3)), atomic(event(4), event(5))), 5))
                .hasOnlyElementsOfType(JournalProtocol.WriteMessageSuccess.class);
    }

    @AfterEach
    void stop() {
        Systems.stop(system);
        store.close();
    }

    private static PersistentRepr event(long number) {
        return event(number, "item " + number);
    }

    private static PersistentRepr event(long number, Object payload) {
        return new PersistentImpl(payload, number, CART, "", false, ActorRef.noSender(), "writer", 0, Option.empty());
    }

    private static PersistentEnvelope atomic(PersistentRepr... events) {
        return new AtomicWrite(CollectionConverters.asScala(List.of(events)).toList());
    }

    private Object next() {
        return probe.receiveOne(PATIENCE);
    }

    /** Returns the journal's answer for each event. */
    private List<Object> write(List<PersistentEnvelope> writes, int events) {
        journal.tell(
                new JournalProtocol.WriteMessages(
                        CollectionConverters.asScala(writes).toList(), probe.getRef(), 1),
                probe.getRef());
        assertThat(next()).hasToString("WriteMessagesSuccessful");
        return Stream.generate(this::next).limit(events).toList();
    }

    private Replay replay(String actor, long from, long to, long max) {
        journal.tell(new JournalProtocol.ReplayMessages(from, to, max, actor, probe.getRef()), probe.getRef());
        var events = new ArrayList<PersistentRepr>();
        var answer = next();
        for (; answer instanceof JournalProtocol.ReplayedMessage replayed; answer = next()) {
            events.add(replayed.persistent());
        }
        assertThat(answer).isInstanceOf(JournalProtocol.RecoverySuccess.class);
        return new Replay(events, ((JournalProtocol.RecoverySuccess) answer).highestSequenceNr());
    }

    private void delete(long upTo) {
        journal.tell(new JournalProtocol.DeleteMessagesTo(CART, upTo, probe.getRef()), probe.getRef());
        assertThat(next()).isEqualTo(new DeleteMessagesSuccess(upTo));
    }

    @Test
    void aReplayHasTheEventsWithinItsBoundsUpToItsLimitAndAlwaysTheHighestNumber() {
        for (long from : List.of(0L, 1L, 2L, 3L, 5L)) {
            for (long to : List.of(2L, 3L, 5L, ALL)) {
                for (long max : List.of(0L, 1L, 2L, ALL)) {
                    var replay = replay(CART, from, to, max);

                    var expected = LongStream.rangeClosed(Math.max(1, from), Math.min(5, to))
                            .limit(max)
                            .boxed()
                            .toList();
                    assertThat(replay.numbers())
                            .as("from %d to %d, at most %d", from, to, max)
                            .isEqualTo(expected);
                    assertThat(replay.highest()).isEqualTo(5);
                }
            }
        }
        assertThat(replay("unknown", 0, ALL, ALL)).isEqualTo(new Replay(List.of(), 0));
    }

    @Test
    void deletedEventsAreNotReplayedAndTheHighestNumberOutlivesThem() {
        delete(3);
        var rest = replay(CART, 0, ALL, ALL);
        delete(ALL);

        assertThat(rest.numbers()).containsExactly(4L, 5L);
        assertThat(rest.highest()).isEqualTo(5);
        assertThat(replay(CART, 0, ALL, ALL)).isEqualTo(new Replay(List.of(), 5));
        write(List.of(atomic(event(6))), 1);
        assertThat(replay(CART, 0, ALL, ALL).numbers()).containsExactly(6L);
    }

    @Test
    void anEventThatCannotBeSerializedIsRejectedWithItsAtomicWriteAndItsNeighboursAreStored() {
        var answers = write(List.of(atomic(event(6)), atomic(event(7), event(8, new Object())), atomic(event(9))), 4);

        assertThat(answers)
                .extracting(answer -> answer.getClass().getSimpleName())
                .containsExactly(
                        "WriteMessageSuccess", "WriteMessageRejected", "WriteMessageRejected", "WriteMessageSuccess");
        assertThat(replay(CART, 6, ALL, ALL).numbers()).containsExactly(6L, 9L);
    }

    @Test
    void anEventComesBackWithItsPayloadWriterManifestAndMetadata() {
        var written = event(6, "text").withManifest("v2").withMetadata("replica a");
        write(List.of(atomic(written)), 1);

        assertThat(replay(CART, 5, ALL, ALL).events()).containsExactly(event(5), written);
    }
}

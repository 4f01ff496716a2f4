package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.TextNode;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import kontor.kernel.Limits;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Effect.Result;
import kontor.sdk.KontorException;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class BundlesTest {
    private static final int ACCEPTS = 0;
    private static final int REFUSES = 1;
    private static final int STOPS = 2;
    private static final int IS_SILENT = 3;

    private final ActorSystem<Routed> region = ActorSystem.create(
            Behaviors.receiveMessage(message -> {
                receive(message);
                return Behaviors.same();
            }),
            "bundles",
            ConfigFactory.defaultReference());
    private final KontorException full = new KontorException("KON-3007", "the disk is full");
    private final Homes homes = new Homes();
    private final Bundles bundles = new Bundles(region, region, new LocalShards(), homes);

    BundlesTest() {
        var other = new Address("pekko", "other");
        homes.set(Map.of(ACCEPTS, other, REFUSES, other, STOPS, other, IS_SILENT, other));
    }

    @AfterEach
    void stop() {
        region.terminate();
    }

    private void receive(Routed message) {
        if (message instanceof Routed.Bundle bundle) {
            bundles.open(bundle);
        } else if (message instanceof Routed.Submit submit && submit.shard() != IS_SILENT) {
            var replyTo = submit.replyTo();
            replyTo.tell(
                    switch (submit.shard()) {
                        case ACCEPTS ->
                            new Effect.Submitted(
                                    replyTo,
                                    List.of(new Result.Duplicate(
                                            submit.messages().getFirst())));
                        case REFUSES -> new Effect.Operated(replyTo, null, full);
                        default -> new ShardActor.ShardStopped();
                    });
        }
    }

    private static Message message(int number) {
        return FaultyNode.message("filled", "m" + number, "cup", "cup", 0);
    }

    private CompletableFuture<Effect> submit(int shard, int number, Duration timeout) {
        return bundles.submit(shard, List.of(message(number)), Duration.ZERO, timeout)
                .toCompletableFuture();
    }

    @Test
    void eachSubmissionGetsItsOwnAnswerWhateverBecomesOfTheOthers() {
        var answers = IntStream.range(0, 400)
                .mapToObj(i -> submit(i % 4, i, i % 4 == IS_SILENT ? Duration.ofMillis(10) : FaultyNode.TIMEOUT))
                .toList();

        for (int i = 0; i < answers.size(); i += 4) {
            assertThat(((Effect.Submitted) answers.get(i + ACCEPTS).join()).results())
                    .extracting(result -> result.message().id())
                    .containsExactly("m" + i);
            assertThat(((Effect.Operated) answers.get(i + REFUSES).join()).refused())
                    .isSameAs(full);
            assertThatThrownBy(answers.get(i + STOPS)::join).hasCauseInstanceOf(ShardClient.OutcomeUnknown.class);
            assertThatThrownBy(answers.get(i + IS_SILENT)::join).hasCauseInstanceOf(ShardClient.OutcomeUnknown.class);
        }
    }

    @Test
    void aShardWhoseNodeIsUnknownIsLeftToTheRegion() {
        assertThat(bundles.submit(9, List.of(message(0)), Duration.ZERO, FaultyNode.TIMEOUT))
                .isNull();
    }

    @Test
    void largeAnswersDoNotShareAFrame() {
        var value = new Outcome.Done(TextNode.valueOf("x".repeat(Limits.FRAME_BATCH * 2 / 3)));
        var large = new Bundles.Answer(1, List.of(new Result.Taken(message(1), true, List.of(), value)), null);
        var small = new Bundles.Answer(2, List.of(new Result.Duplicate(message(2))), null);

        assertThat(FrameBatches.ofAnswers(List.of(small, large, large, small)))
                .extracting(List::size)
                .containsExactly(2, 2);
    }
}

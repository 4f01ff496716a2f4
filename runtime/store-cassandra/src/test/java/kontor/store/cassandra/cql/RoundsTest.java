package kontor.store.cassandra.cql;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.DriverTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

/** Tests who shares a request, with requests that the test answers. */
final class RoundsTest {
    private static final Duration LONG = Duration.ofMinutes(3);

    private final BlockingQueue<Request> sent = new LinkedBlockingQueue<>();

    private record Request(List<String> pieces, CompletableFuture<Void> answer) {}

    private Rounds<String> rounds(Duration patience) {
        return new Rounds<>(
                List::of,
                pieces -> {
                    var request = new Request(pieces, new CompletableFuture<>());
                    sent.add(request);
                    return request.answer();
                },
                patience);
    }

    private static CompletableFuture<Void> send(Rounds<String> rounds, String piece) {
        return rounds.send(List.of(piece)).toCompletableFuture();
    }

    private CompletableFuture<Void> request(String... pieces) throws InterruptedException {
        var request = Objects.requireNonNull(sent.poll(LONG.toMinutes(), MINUTES), "no request");
        assertThat(request.pieces()).containsExactly(pieces);
        return request.answer();
    }

    /** An epoch that was read by a request older than the call would not fence. */
    @Test
    void callersDuringARoundShareTheNextOneAndNeverGetAnOlderAnswer() throws InterruptedException {
        var rounds = rounds(Duration.ofDays(1));
        var first = send(rounds, "a");
        var alone = request("a");
        var later = List.of(send(rounds, "a"), send(rounds, "b"));
        alone.complete(null);
        assertThat(first).succeedsWithin(LONG);

        var shared = request("a", "b");
        assertThat(later).noneMatch(CompletableFuture::isDone);
        shared.complete(null);
        later.forEach(one -> assertThat(one).succeedsWithin(LONG));
    }

    @Test
    void aRoundWithoutAnAnswerDoesNotHoldUpTheNextAndIsNotTakenForDone() throws InterruptedException {
        var rounds = rounds(Duration.ofMillis(1));
        var stuck = send(rounds, "a");
        var _ = request("a");
        var next = send(rounds, "b");
        request("b").complete(null);
        assertThat(next).succeedsWithin(LONG);
        assertThat(stuck).isNotDone();
    }

    @Test
    void aRefusalFailsOnlyTheCallerThatCausedIt() throws InterruptedException {
        var callers = twoShareARequestThatFails(new IllegalArgumentException("bad"));
        request("bad").completeExceptionally(new IllegalArgumentException("bad"));
        request("good").complete(null);
        assertThat(callers.getFirst()).failsWithin(LONG).withThrowableThat().withMessageContaining("KON-3501");
        assertThat(callers.getLast()).succeedsWithin(LONG);
    }

    @Test
    void aTimeoutFailsAllCallersAndAddsNoRequests() throws InterruptedException {
        for (var caller : twoShareARequestThatFails(new DriverTimeoutException("late"))) {
            assertThat(caller).failsWithin(LONG).withThrowableThat().withMessageContaining("KON-3502");
        }
        assertThat(sent).isEmpty();
    }

    private List<CompletableFuture<Void>> twoShareARequestThatFails(Exception failure) throws InterruptedException {
        var rounds = rounds(Duration.ofDays(1));
        var _ = send(rounds, "first");
        var first = request("first");
        var callers = List.of(send(rounds, "bad"), send(rounds, "good"));
        first.complete(null);
        request("bad", "good").completeExceptionally(failure);
        return callers;
    }
}

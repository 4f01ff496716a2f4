package kontor.kernel.backend;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.backend.Coalescer.Blame;
import org.junit.jupiter.api.Test;

class CoalescerTest {
    private final List<List<String>> requests = new ArrayList<>();
    private final List<CompletableFuture<List<String>>> responses = new ArrayList<>();

    private Coalescer<String, String> blaming(Blame blame) {
        return new Coalescer<>(Runnable::run, new Coalescer.Server<>() {
            @Override
            public CompletionStage<List<String>> request(List<String> questions) {
                requests.add(questions);
                responses.add(new CompletableFuture<>());
                return responses.getLast();
            }

            @Override
            public int roundSize() {
                return 2;
            }

            @Override
            public Blame blame(Throwable failure) {
                return blame;
            }
        });
    }

    private void answer(int request) {
        responses
                .get(request)
                .complete(requests.get(request).stream()
                        .map(question -> question + "!")
                        .toList());
    }

    private void fail(int request) {
        responses.get(request).completeExceptionally(new IllegalStateException("refused"));
    }

    @Test
    void questionsDuringARoundShareTheNextOnesAndEachGetsItsOwnAnswer() {
        var coalescer = blaming(Blame.REQUEST);
        var first = coalescer.ask("a");
        var later = coalescer.askAll(List.of("a", "b", "c"));

        answer(0);
        assertThat(first).isCompletedWithValue("a!");
        assertThat(later).noneMatch(CompletableFuture::isDone);
        answer(1);
        answer(2);

        assertThat(requests).containsExactly(List.of("a"), List.of("a", "b"), List.of("c"));
        assertThat(later).map(CompletableFuture::resultNow).containsExactly("a!", "b!", "c!");
    }

    @Test
    void aFaultyQuestionFailsAlone() {
        var answers = blaming(Blame.QUESTION).askAll(List.of("good", "bad"));

        fail(0);
        answer(1);
        fail(2);

        assertThat(answers.getFirst()).isCompletedWithValue("good!");
        assertThat(answers.getLast()).isCompletedExceptionally();
    }

    @Test
    void aResponseThatLacksAnAnswerFailsItsQuestionAndHoldsUpNoLaterOne() {
        var coalescer = blaming(Blame.REQUEST);
        var answers = coalescer.askAll(List.of("a", "b", "c"));

        responses.getFirst().complete(List.of("a!"));
        answer(1);

        assertThat(answers.get(1)).isCompletedExceptionally();
        assertThat(answers.get(2)).isCompletedWithValue("c!");
    }

    @Test
    void anOutageAlsoFailsTheQuestionsThatWaitAndLaterOnesAreAskedAgain() {
        var coalescer = blaming(Blame.SERVER);
        var answers = coalescer.askAll(List.of("a", "b", "c"));

        fail(0);
        var later = coalescer.ask("d");
        answer(1);

        assertThat(answers).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(later).isCompletedWithValue("d!");
    }
}

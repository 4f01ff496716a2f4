package kontor.kernel.entity;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import kontor.kernel.entity.EntityInput.Step;
import kontor.kernel.run.RunHost.EntityRequest;
import org.junit.jupiter.api.Test;

class StepQueueTest {
    private static final EntityCommand WRITE = new EntityCommand.Delete();
    private static final EntityCommand PREPARE = new EntityCommand.Prepare(WRITE, "t", 0, true);

    private final StepQueue queue = new StepQueue();

    private void arrives(int second, String caller, EntityCommand command) {
        var request = new EntityRequest(null, "hot", command, null, true, null, 0, Instant.EPOCH, false);
        queue.add(new Step(request, caller), Instant.ofEpochSecond(second));
    }

    @Test
    void transactionsLeaveTheQueueAfterTenSecondsAndSingleWritesKeepTheirPlace() {
        arrives(0, "first transaction", PREPARE);
        arrives(1, "write", WRITE);
        arrives(2, "second transaction", PREPARE);
        arrives(3, "third transaction", PREPARE);

        assertThat(queue.removeOverdue(Instant.ofEpochSecond(10))).isEmpty();
        assertThat(queue.removeOverdue(Instant.ofEpochSecond(13)))
                .extracting(Step::caller)
                .containsExactly("first transaction", "second transaction");
        assertThat(queue.removeAll(_ -> true)).extracting(Step::caller).containsExactly("write", "third transaction");
    }
}

package kontor.node.http;

import static kontor.node.http.Client.encoded;
import static kontor.node.http.Client.eventually;
import static kontor.node.http.Client.fresh;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A permanent refusal is reported to the caller at once, and on every repetition. */
@UsesSharedNode
@Tag("slow")
class RefusedTest {
    private static final String APPROVED = "{\"outcome\":\"approved\"}";

    private final Client node;
    private final String task = fresh("t");
    private final String key = fresh("k");

    RefusedTest(Client node) {
        this.node = node;
    }

    private void task(String state) {
        var body = "{\"id\":\"" + task + "\",\"kind\":\"k\",\"title\":\"Sell?\",\"state\":\"" + state + "\"}";
        assertThat(node.post("/db/Task", body).status()).isEqualTo(201);
    }

    private void completeTwice(int status, String code) {
        var first = node.post("/db/Task/" + task + "/complete", APPROVED, "Idempotency-Key: " + key);
        var second = node.post("/db/Task/" + task + "/complete", APPROVED, "Idempotency-Key: " + key);
        assertThat(first.status()).isEqualTo(status);
        assertThat(first.at("/code")).isEqualTo(code);
        assertThat(second.status()).isEqualTo(status);
        assertThat(second.text()).isEqualTo(first.text());
    }

    private String run() {
        var message = node.get("/events/" + key + "?source=" + encoded("/http/Task.complete"));
        return message.at("/runs/0/id");
    }

    @Test
    void aTaskThatDoesNotExistIsNotFound() {
        completeTwice(404, "KON-2404");
        assertThat(node.get("/runs/" + run()).at("/state")).isEqualTo("refused");
    }

    @Test
    void aTaskThatIsCompletedIsAConflictEachTime() {
        task("completed");
        completeTwice(409, "KON-2500");
    }

    @Test
    void aRefusedRunLooksAgainWhenItIsRetried() {
        completeTwice(404, "KON-2404");
        task("open");
        assertThat(node.post("/runs/" + run() + "/retry", "").status()).isEqualTo(200);
        eventually(() -> node.get("/runs/" + run()), run -> run.at("/state").equals("completed"));
        assertThat(node.get("/db/Task/" + task).at("/state/outcome")).isEqualTo("approved");
    }
}

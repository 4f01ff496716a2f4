package kontor.ingress.routes.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;
import kontor.ingress.access.Principal;
import kontor.ingress.http.Call;
import kontor.ingress.http.Calls;
import kontor.ingress.http.Reply;
import kontor.kernel.access.Rights;
import kontor.sdk.KontorException;
import org.junit.jupiter.api.Test;

class IdempotentRepliesTest {
    private final IdempotentReplies replies = new IdempotentReplies();
    private final AtomicInteger done = new AtomicInteger();

    private Reply count(Call call) {
        return Reply.json(200, kontor.kernel.model.Json.of(done.incrementAndGet()));
    }

    private static Call call(String path, String... headers) {
        return Calls.post(path, "", headers);
    }

    @Test
    void theSameKeyGetsTheSameReply() throws Exception {
        var first = replies.once(call("/runs/r/retry", "Idempotency-Key: k"), this::count);
        var second = replies.once(call("/runs/r/retry", "Idempotency-Key: k"), this::count);
        assertThat(second).isSameAs(first);
        assertThat(done).hasValue(1);
    }

    @Test
    void withoutAKeyEachCallIsExecuted() throws Exception {
        replies.once(call("/runs/r/retry"), this::count);
        replies.once(call("/runs/r/retry"), this::count);
        assertThat(done).hasValue(2);
    }

    @Test
    void aKeyOfAnotherOperationIsAConflict() throws Exception {
        replies.once(call("/runs/r/retry", "Idempotency-Key: k"), this::count);
        assertThatThrownBy(() -> replies.once(call("/runs/r/cancel", "Idempotency-Key: k"), this::count))
                .hasFieldOrPropertyWithValue("code", "KON-1409");
    }

    @Test
    void aFailureMayBeRetried() throws Exception {
        assertThatThrownBy(() -> replies.once(call("/runs/r/retry", "Idempotency-Key: k"), _ -> {
                    throw new KontorException("KON-1503", "later");
                }))
                .hasMessage("later");
        assertThat(replies.once(call("/runs/r/retry", "Idempotency-Key: k"), this::count)
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aRefusalIsRepeatedForTheSameKey() {
        var call = call("/runs/r/cancel", "Idempotency-Key: k");
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> replies.once(call, _ -> {
                        throw new KontorException("KON-1410", "refused " + done.incrementAndGet());
                    }))
                    .hasMessage("refused 1");
        }
    }

    @Test
    void theSameKeyOfTwoCallersNamesTwoOperations() throws Exception {
        for (var caller : new String[] {"alice", "bob"}) {
            var call = call("/runs/" + caller + "/retry", "Idempotency-Key: 1");
            call.caller(Principal.configured(caller), Rights.ALL);
            replies.once(call, this::count);
        }
        assertThat(done).hasValue(2);
    }
}

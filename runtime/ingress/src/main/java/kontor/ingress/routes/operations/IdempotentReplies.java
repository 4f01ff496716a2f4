package kontor.ingress.routes.operations;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import kontor.ingress.http.Call;
import kontor.ingress.http.Problems;
import kontor.ingress.http.Reply;
import kontor.ingress.http.Route;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.apache.commons.collections4.map.LRUMap;

/**
 * Caches the replies to operations (retry, cancel, pause, …) by {@code Idempotency-Key}, so that the same key gets the
 * same reply. The cache is in memory only, because each operation is safe to repeat.
 */
public final class IdempotentReplies {
    private static final int MAX_ENTRIES = 10_000;

    // Strictly the most recent: a cache that admits by frequency would drop the new keys, which are the ones that are
    // repeated.
    private final Map<String, FirstRequest> entries = new LRUMap<>(MAX_ENTRIES, 16);

    private record FirstRequest(String operation, CompletableFuture<Reply> reply) {}

    /** Executes an operation once per key. Refused (KON-1409) if the key was already used for another operation. */
    Reply once(Call call, Route.Handler handler) throws Exception {
        var key = call.idempotencyKey();
        if (key == null) {
            return handler.handle(call);
        }
        var owned = Call.sourceOf("", call.by()) + "/" + key;
        var operation = String.join("/", call.path());
        var mine = new FirstRequest(operation, new CompletableFuture<>());
        FirstRequest first;
        synchronized (entries) {
            first = entries.putIfAbsent(owned, mine);
        }
        if (first == null) {
            return execute(owned, mine, call, handler);
        }
        if (!first.operation.equals(operation)) {
            throw new KontorException(
                    Code.ID_REUSED, "the Idempotency-Key '" + key + "' was used for another operation; use a new one");
        }
        return waitFor(first);
    }

    private Reply execute(String key, FirstRequest mine, Call call, Route.Handler handler) throws Exception {
        try {
            var reply = handler.handle(call);
            mine.reply.complete(reply);
            return reply;
        } catch (Exception e) {
            // A refusal is cached like any reply; a failure may be retried with the same key.
            if (!(e instanceof KontorException refusal) || Problems.status(refusal.code()) >= 500) {
                synchronized (entries) {
                    entries.remove(key);
                }
            }
            mine.reply.completeExceptionally(e);
            throw e;
        }
    }

    private static Reply waitFor(FirstRequest first) throws Exception {
        try {
            return first.reply.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}

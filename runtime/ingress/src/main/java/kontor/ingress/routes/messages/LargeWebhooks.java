package kontor.ingress.routes.messages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.kernel.Limits;
import kontor.kernel.model.Json;
import kontor.kernel.model.Sizes;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * Webhooks that exceed a message. A signature is checked in memory, and anybody can send a body, so the large ones share a budget of bytes,
 * and are parsed one at a time.
 */
public final class LargeWebhooks {
    /** GitHub's limit, which is the highest among the providers. */
    static final int MAX_BYTES = 25 * 1024 * 1024;

    /** The size of a body that needs no budget, and of the portions in which a larger one is read. */
    private static final int PORTION = 4 * Limits.MESSAGE;

    /** The room for a large body's parsed part, which leaves a message some for its headers. */
    private static final long PART_BYTES = Limits.MESSAGE / 4;

    private final Semaphore portions = new Semaphore(2 * MAX_BYTES / PORTION);
    private final ReentrantLock parsing = new ReentrantLock();

    /** Reads a body, unpacks it and passes it on. Refused if it is too large (KON-1413), or while too many large ones are arriving (KON-1503). */
    Reply receive(Call call, Function<byte[], Reply> receiver) {
        if (call.headers().contentLength().orElse(0) > MAX_BYTES) {
            throw tooLarge();
        }
        try (var body = new UnpackedBody(call, MAX_BYTES)) {
            return receive(body, receiver);
        }
    }

    private Reply receive(UnpackedBody body, Function<byte[], Reply> receiver) {
        var first = body.next(PORTION);
        if (first.length < PORTION) {
            return receiver.apply(first);
        }
        var read = new ArrayList<>(List.of(first));
        int taken = 0;
        try {
            while (read.getLast().length == PORTION) {
                take(read.size());
                taken++;
                read.add(body.next(PORTION));
            }
            return alone(read, receiver);
        } finally {
            portions.release(taken);
        }
    }

    private void take(int read) {
        if (read > MAX_BYTES / PORTION) {
            throw tooLarge();
        }
        if (!portions.tryAcquire()) {
            throw new KontorException(
                    Code.NODE_UNAVAILABLE, "too many large webhooks are arriving at once; send it again");
        }
    }

    private Reply alone(List<byte[]> read, Function<byte[], Reply> receiver) {
        int size = read.stream().mapToInt(portion -> portion.length).sum();
        if (size > MAX_BYTES) {
            throw tooLarge();
        }
        parsing.lock();
        try {
            var whole = ByteBuffer.allocate(size);
            read.forEach(whole::put);
            read.clear();
            return receiver.apply(whole.array());
        } finally {
            parsing.unlock();
        }
    }

    private static KontorException tooLarge() {
        return new KontorException(
                Code.BODY_TOO_LARGE, "the webhook has more than the " + MAX_BYTES + " bytes that are accepted");
    }

    /** Returns the smaller members of a parsed body, for {@code when} and keys, which read no file. A list is whole or absent. */
    static JsonNode part(JsonNode body) {
        return part(body, PART_BYTES);
    }

    private static JsonNode part(JsonNode value, long room) {
        if (Sizes.of(value) <= room) {
            return value;
        }
        if (!value.isObject()) {
            return Json.of(null);
        }
        var sizes = new HashMap<String, Long>();
        value.properties()
                .forEach(member ->
                        sizes.put(member.getKey(), Sizes.of(Json.object().set(member.getKey(), member.getValue()))));
        var kept = Json.object();
        long left = room;
        for (var name :
                sizes.keySet().stream().sorted(Comparator.comparing(sizes::get)).toList()) {
            var member = Json.object().set(name, part(value.get(name), left / 2));
            left -= Sizes.of(member);
            if (left < 0) {
                break;
            }
            kept.setAll((ObjectNode) member);
        }
        return kept;
    }
}

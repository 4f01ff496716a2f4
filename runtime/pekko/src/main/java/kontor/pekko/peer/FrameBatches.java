package kontor.pekko.peer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import kontor.kernel.Limits;
import kontor.kernel.message.Message;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.shard.ShardSnapshot.Outgoing;

/** Splits traffic for another shard into batches that each fit a network frame, preserving the order. */
public final class FrameBatches {

    /** An allowance for the parts that the size estimate omits, such as a message's cause. */
    private static final long OVERHEAD = 1_000;

    private FrameBatches() {}

    public static List<List<Outgoing>> ofEnvelopes(List<Outgoing> envelopes) {
        return split(envelopes, outgoing -> WriteSizes.envelope(outgoing.envelope()));
    }

    public static List<List<Message>> ofMessages(List<Message> messages) {
        return split(messages, WriteSizes::message);
    }

    static List<List<byte[]>> ofEncoded(List<byte[]> messages) {
        return split(messages, message -> message.length);
    }

    private static <T> List<List<T>> split(List<T> items, ToLongFunction<T> size) {
        if (items.size() <= 1) {
            return List.of(items);
        }
        var batches = new ArrayList<List<T>>();
        var batch = new ArrayList<T>();
        long sum = 0;
        for (var item : items) {
            var more = OVERHEAD + size.applyAsLong(item);
            if (!batch.isEmpty() && sum + more > Limits.FRAME_BATCH) {
                batches.add(List.copyOf(batch));
                batch.clear();
                sum = 0;
            }
            batch.add(item);
            sum += more;
        }
        batches.add(List.copyOf(batch));
        return batches;
    }
}

package kontor.pekko;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import kontor.kernel.Limits;
import kontor.kernel.message.Message;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.shard.ShardSnapshot.Outgoing;

/** Splits traffic for another shard into batches that each fit a network frame, preserving the order. */
final class FrameBatches {

    /** An allowance for the parts that the size estimate omits, such as a message's cause. */
    private static final long AROUND = 1_000;

    private FrameBatches() {}

    static List<List<Outgoing>> ofEnvelopes(List<Outgoing> envelopes) {
        return cut(envelopes, outgoing -> WriteSizes.envelope(outgoing.envelope()));
    }

    static List<List<Message>> ofMessages(List<Message> messages) {
        return cut(messages, WriteSizes::message);
    }

    private static <T> List<List<T>> cut(List<T> items, ToLongFunction<T> size) {
        if (items.size() <= 1) {
            return List.of(items);
        }
        var portions = new ArrayList<List<T>>();
        var portion = new ArrayList<T>();
        long sum = 0;
        for (var item : items) {
            var more = AROUND + size.applyAsLong(item);
            if (!portion.isEmpty() && sum + more > Limits.FRAME_BATCH) {
                portions.add(List.copyOf(portion));
                portion.clear();
                sum = 0;
            }
            portion.add(item);
            sum += more;
        }
        portions.add(List.copyOf(portion));
        return portions;
    }
}

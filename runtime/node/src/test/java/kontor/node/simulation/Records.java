package kontor.node.simulation;

import static kontor.kernel.port.Futures.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.Page;
import kontor.kernel.run.RunRecord;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.where.Filter;
import org.jspecify.annotations.Nullable;

/** Reads whole tables of a store. */
final class Records {
    private Records() {}

    static List<RunRecord> runs(Store store) {
        return all(cursor -> store.runs(null, null, Store.MOST_READ, cursor));
    }

    static List<LoggedMessage> messages(Store store) {
        return all(cursor -> store.messages(null, null, Store.MOST_READ, cursor));
    }

    static List<EntityRow> rows(Store store, String noun) {
        return all(cursor -> store.rows(noun, Filter.EVERY, List.of(), Store.MOST_READ, cursor));
    }

    static Stream<ShardSnapshot> shards(Store store) {
        return IntStream.range(0, Site.SHAPE.shards())
                .mapToObj(shard -> await(store.shard(shard, Site.START.plus(Duration.ofDays(365)))));
    }

    private static <T> List<T> all(Function<@Nullable String, CompletionStage<Page<T>>> read) {
        var all = new ArrayList<T>();
        String cursor = null;
        do {
            var page = await(read.apply(cursor));
            all.addAll(page.items());
            cursor = page.cursor();
        } while (cursor != null);
        return all;
    }
}

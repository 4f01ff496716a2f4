package kontor.node.simulation;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.Page;
import kontor.kernel.run.RunRecord;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.where.Filter;
import org.jspecify.annotations.Nullable;

/** Reads whole tables of a store. */
public final class Records {
    private Records() {}

    public static List<RunRecord> runs(Store store) {
        return all(cursor -> store.runs(null, null, Store.MOST_READ, cursor));
    }

    static List<LoggedMessage> messages(Store store) {
        return all(cursor -> store.messages(null, null, Store.MOST_READ, cursor));
    }

    static List<EntityRow> rows(Store store, String noun) {
        return all(cursor -> store.rows(noun, Filter.EVERY, List.of(), Store.MOST_READ, cursor));
    }

    /** Returns the entries of all ledgers. */
    static List<String> entries(Store store) {
        return texts(store, "Ledger", "entries");
    }

    /** Returns the stamps of all cards, under any of their names. */
    static List<String> stamps(Store store, Model model) {
        var card = Objects.requireNonNull(model.noun("Card"));
        return texts(store, card.name(), Translation.path(card.shape(), "stamps"));
    }

    private static List<String> texts(Store store, String noun, String field) {
        return rows(store, noun).stream()
                .flatMap(row -> Json.of(row.entity().state()).path(field).valueStream())
                .map(JsonNode::asText)
                .toList();
    }

    static Stream<ShardSnapshot> shards(Store store) {
        return IntStream.range(0, Site.SHAPE.shards())
                .mapToObj(shard -> await(store.shard(shard, Site.START.plus(Duration.ofDays(365)))));
    }

    private static <T> List<T> all(Function<@Nullable String, CompletionStage<Page<T>>> read) {
        return Page.all(cursor -> await(read.apply(cursor))).toList();
    }
}

package kontor.node.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that limit a list, and the loop that follows its cursors. */
public final class Paging {
    private static final int DEFAULT_LIMIT = 100;
    /** The largest page that the node returns. */
    private static final int PAGE = 1_000;

    @Option(names = "--limit", paramLabel = "N", description = "The maximum number of items; 100 by default.")
    private @Nullable Integer limit;

    @Option(names = "--all", description = "Fetch all pages.")
    private boolean all;

    @Option(names = "--cursor", paramLabel = "CURSOR", description = "Continue where an earlier list ended.")
    private @Nullable String cursor;

    /** Returns the limit, or null if none was given. */
    @Nullable
    public Integer limit() {
        return limit;
    }

    /**
     * Passes each page to the consumer. Returns the cursor for the remaining items, or null if there are none.
     *
     * @throws IllegalArgumentException if the limit is less than 1
     */
    @Nullable
    public String each(NodeClient client, ApiPath address, Consumer<List<JsonNode>> page) {
        if (limit != null && limit < 1) {
            throw new IllegalArgumentException("--limit is " + limit + "; expected at least 1");
        }
        long max = all ? Long.MAX_VALUE : limit == null ? DEFAULT_LIMIT : limit;
        return each(client, address, max, cursor, page);
    }

    /** Passes every page to the consumer, without a limit. */
    public static void every(NodeClient client, ApiPath address, Consumer<List<JsonNode>> page) {
        each(client, address, Long.MAX_VALUE, null, page);
    }

    /** Passes on each whole answer of a route that chooses the size of its pages. */
    public static void everyAnswer(NodeClient client, ApiPath address, Consumer<JsonNode> answers) {
        String cursor = null;
        do {
            var answer = client.get(address.copy().with("cursor", cursor));
            answers.accept(answer);
            cursor = answer.path("cursor").textValue();
        } while (cursor != null);
    }

    private static @Nullable String each(
            NodeClient client, ApiPath address, long max, @Nullable String from, Consumer<List<JsonNode>> page) {
        long left = max;
        var cursor = from;
        do {
            var answer = client.get(
                    address.copy().with("limit", Math.min(PAGE, left)).with("cursor", cursor));
            var items = new ArrayList<JsonNode>();
            answer.path("items").forEach(items::add);
            page.accept(items);
            left -= items.size();
            cursor = answer.path("cursor").asText(null);
        } while (cursor != null && left > 0);
        return cursor;
    }
}

package kontor.node.cli.transfer;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import kontor.kernel.model.Json;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.ProblemException;
import kontor.node.transfer.ImportFile.Item;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Uploads rows to a node in concurrent batches, and reports each row's outcome in file order. Sending a row twice is
 * safe: the second time it already exists.
 */
public final class ImportUploader {
    private static final int ROWS = 500;
    private static final int MAX_IN_FLIGHT = 4;
    /** A node that is still busy after this many attempts is reported to the user. */
    private static final int ATTEMPTS = 8;

    private static final Duration EXTRA_TIMEOUT = Duration.ofSeconds(120);
    private static final Set<String> BUSY = Code.ids(Code.NODE_UNAVAILABLE, Code.TOO_MANY_WAITING);
    private static final Executor THREADS = Thread::startVirtualThread;

    private final NodeClient client;
    private final ApiPath address;
    private final String from;
    private final boolean dryRun;
    private final BiConsumer<Item, JsonNode> outcomes;
    private final Deque<Batch> sent = new ArrayDeque<>();
    private List<Item> next = new ArrayList<>();

    /** A batch in flight, with the future outcomes of its readable rows. */
    private record Batch(List<Item> items, CompletableFuture<List<JsonNode>> answers) {}

    /** Creates an uploader for a noun; {@code from} is the file name that each row's history will show. */
    public ImportUploader(
            NodeClient client, String noun, String from, boolean dryRun, BiConsumer<Item, JsonNode> outcomes) {
        this.client = client;
        this.address = ApiPath.of("import", noun);
        this.from = from;
        this.dryRun = dryRun;
        this.outcomes = outcomes;
    }

    public void add(Item item) {
        next.add(item);
        if (next.size() == ROWS) {
            send();
        }
    }

    /** Sends the remaining rows and waits for all outcomes. */
    public void finish() {
        send();
        while (!sent.isEmpty()) {
            settle();
        }
    }

    private void send() {
        if (sent.size() == MAX_IN_FLIGHT) {
            settle();
        }
        var items = next;
        next = new ArrayList<>(ROWS);
        var rows = items.stream()
                .filter(item -> item.reason() == null)
                .map(item -> (JsonNode) item.entity())
                .toList();
        sent.add(new Batch(items, CompletableFuture.supplyAsync(() -> answers(rows), THREADS)));
    }

    private void settle() {
        var first = sent.remove();
        var answers = await(first.answers).iterator();
        for (var item : first.items) {
            outcomes.accept(item, item.reason() == null ? answers.next() : refused(item.reason()));
        }
    }

    private static JsonNode refused(@Nullable String reason) {
        return Json.object().put("outcome", "refused").put("detail", reason);
    }

    // --- one request

    /** Returns an outcome for each row. Rows that the node was too busy for are retried. */
    private List<JsonNode> answers(List<JsonNode> rows) {
        var answers = new ArrayList<>(posted(rows, 0));
        for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
            var again = new ArrayList<Integer>();
            for (int i = 0; i < answers.size(); i++) {
                if (BUSY.contains(answers.get(i).path("code").asText())) {
                    again.add(i);
                }
            }
            if (again.isEmpty()) {
                break;
            }
            backOff(attempt);
            var later = posted(again.stream().map(rows::get).toList(), attempt);
            for (int i = 0; i < later.size(); i++) {
                answers.set(again.get(i), later.get(i));
            }
        }
        return answers;
    }

    private List<JsonNode> posted(List<JsonNode> rows, int attempt) {
        if (rows.isEmpty()) {
            return List.of();
        }
        var body = Json.object().put("from", from).put("dryRun", dryRun);
        rows.forEach(body.putArray("rows")::add);
        try {
            var answers = new ArrayList<JsonNode>();
            client.post(address, body, Map.of(), EXTRA_TIMEOUT)
                    .body()
                    .path("items")
                    .forEach(answers::add);
            return answers;
        } catch (ProblemException refused) {
            if (refused.status() == 413) {
                return postInHalves(rows, refused);
            }
            if (refused.isTemporary() && attempt < ATTEMPTS) {
                backOff(attempt);
                return posted(rows, attempt + 1);
            }
            throw refused;
        }
    }

    // An oversized batch is split in half; a single oversized row is refused like any other.
    private List<JsonNode> postInHalves(List<JsonNode> rows, ProblemException refused) {
        if (rows.size() == 1) {
            return List.of(refused(refused.getMessage()));
        }
        var answers = new ArrayList<>(posted(rows.subList(0, rows.size() / 2), 0));
        answers.addAll(posted(rows.subList(rows.size() / 2, rows.size()), 0));
        return answers;
    }

    private static void backOff(int attempt) {
        NodeClient.pause(Duration.ofMillis(200L << Math.min(attempt, 6)));
    }
}

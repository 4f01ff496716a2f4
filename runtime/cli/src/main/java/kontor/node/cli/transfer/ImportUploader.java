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
import kontor.node.transfer.ImportFile;
import kontor.node.transfer.ImportFile.Item;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Backoff;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Uploads rows to a node in concurrent batches, and reports each row's outcome in file order, except for {@linkplain Handovers handovers}. Sending a row twice is
 * safe: the second time it already exists.
 */
public final class ImportUploader {
    private static final int ROWS = 500;
    /** The size at which a batch is full, so that wide rows need no more memory than narrow ones. */
    private static final int BYTES = 1024 * 1024;

    private static final int MAX_NAME = 200;
    private static final int MAX_IN_FLIGHT = 4;
    /** A node that is still busy after this many attempts is reported to the user. */
    private static final int ATTEMPTS = 8;

    private static final Duration EXTRA_TIMEOUT = Duration.ofSeconds(120);
    private static final Set<String> BUSY = Code.ids(Code.NODE_UNAVAILABLE, Code.TOO_MANY_WAITING);
    /** Refusals of a whole request that one of its rows may have caused. */
    private static final Set<String> OF_A_ROW = Code.ids(Code.MALFORMED_REQUEST, Code.HALF_CHARACTER);

    private static final Executor THREADS = Thread::startVirtualThread;

    private final NodeClient client;
    private final String noun;
    private volatile Edits edits;
    private final String from;
    private final boolean dryRun;
    private final BiConsumer<Item, JsonNode> outcomes;
    private final Deque<Batch> sent = new ArrayDeque<>();
    private final boolean noRules;
    private final boolean holdsNew;
    private final Handovers handovers;
    private List<Item> next = new ArrayList<>();
    private long nextBytes;

    /** A batch in flight, with the future outcomes of its readable rows. */
    private record Batch(List<Item> items, CompletableFuture<List<JsonNode>> answers) {}

    /**
     * The request for an import.
     *
     * @param from the file name that each row's history will show
     */
    public record Job(String noun, String from, boolean dryRun, boolean noRules, Edits edits, boolean holdsNew) {}

    /** What is to happen to a row that would undo an edit made in Kontor. */
    public enum Edits {
        BY_EDITION(null),
        KEEP("keep"),
        OVERWRITE("overwrite");

        private final @Nullable String word;

        Edits(@Nullable String word) {
            this.word = word;
        }
    }

    public ImportUploader(NodeClient client, Job job, ImportFile input, BiConsumer<Item, JsonNode> outcomes) {
        this.client = client;
        this.noun = job.noun;
        this.edits = job.edits;
        this.from = job.from.substring(0, Math.min(job.from.length(), MAX_NAME));
        this.dryRun = job.dryRun;
        this.noRules = job.noRules;
        this.holdsNew = job.holdsNew;
        this.outcomes = outcomes;
        this.handovers = new Handovers(input::mayHave);
    }

    public void add(Item item) {
        next.add(item);
        nextBytes += item.size();
        if (next.size() == ROWS || nextBytes > BYTES) {
            send();
        }
    }

    /** Sends the remaining rows and waits for all outcomes. */
    public void finish() {
        do {
            handovers.takeReady().forEach(this::add);
            send();
            while (!sent.isEmpty()) {
                settle();
            }
        } while (handovers.anyReady());
        handovers.giveUp(outcomes);
    }

    private void send() {
        if (sent.size() == MAX_IN_FLIGHT) {
            settle();
        }
        var items = next;
        next = new ArrayList<>(ROWS);
        nextBytes = 0;
        var rows = items.stream()
                .filter(item -> item.reason() == null)
                .map(item -> (JsonNode) item.entity())
                .toList();
        var freed = handovers.freedFor(items);
        sent.add(new Batch(items, CompletableFuture.supplyAsync(() -> answers(rows, freed), THREADS)));
    }

    private void settle() {
        var first = sent.remove();
        var answers = await(first.answers).iterator();
        for (var item : first.items) {
            var outcome = item.reason() == null ? answers.next() : refused(item.reason());
            if (!handovers.holdsBack(item, outcome)) {
                outcomes.accept(item, outcome);
            }
        }
    }

    private static JsonNode refused(@Nullable String reason) {
        return Json.object().put("outcome", "refused").put("detail", reason);
    }

    // --- one request

    /** Returns an outcome for each row. Rows that the node was too busy for are retried. */
    private List<JsonNode> answers(List<JsonNode> rows, JsonNode freed) {
        var answers = new ArrayList<>(posted(rows, freed, 0));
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
            var later = posted(again.stream().map(rows::get).toList(), freed, attempt);
            for (int i = 0; i < later.size(); i++) {
                answers.set(again.get(i), later.get(i));
            }
        }
        return answers;
    }

    private List<JsonNode> posted(List<JsonNode> rows, JsonNode freed, int attempt) {
        if (rows.isEmpty()) {
            return List.of();
        }
        var body = Json.object().put("from", from).put("dryRun", dryRun);
        if (dryRun && !freed.isEmpty()) {
            body.set("freed", freed);
        }
        rows.forEach(body.putArray("rows")::add);
        var asked = edits;
        var address = noRules ? ApiPath.of("import", noun, "no-rules") : ApiPath.of("import", noun);
        try {
            var answers = new ArrayList<JsonNode>();
            client.post(
                            address.with("edits", asked.word).with("holdNew", holdsNew ? "true" : null),
                            body,
                            Map.of(),
                            EXTRA_TIMEOUT)
                    .body()
                    .path("items")
                    .forEach(answers::add);
            return answers;
        } catch (ProblemException refused) {
            if (asked != Edits.BY_EDITION && isUnknownParameter(refused)) {
                giveWayToOlderNode(asked, refused);
                return posted(rows, freed, attempt);
            }
            if (refused.status() == 413
                    || OF_A_ROW.contains(refused.problem().path("code").asText())) {
                return postInHalves(rows, freed, refused);
            }
            if (noRules && (refused.status() == 404 || refused.status() == 405)) {
                throw new KontorException(
                        Code.NO_RULES_UNKNOWN,
                        "the node is too old for --no-rules, and has written nothing; upgrade every node first",
                        refused);
            }
            if (refused.isTemporary() && attempt < ATTEMPTS) {
                backOff(attempt);
                return posted(rows, freed, attempt + 1);
            }
            throw refused;
        }
    }

    private static boolean isUnknownParameter(ProblemException refused) {
        var detail = refused.problem().path("detail").asText();
        return detail.contains("edits") && detail.contains("is unknown");
    }

    // A node that does not know the parameter always overwrites.
    private void giveWayToOlderNode(Edits asked, ProblemException refused) {
        if (asked == Edits.KEEP) {
            throw new KontorException(
                    Code.KEEP_EDITS_UNKNOWN,
                    "the node is too old for --keep-edits, and has written nothing; upgrade every node first",
                    refused);
        }
        edits = Edits.BY_EDITION;
    }

    // The batch is split in half until the row that is too large or too deep is alone, and is refused like any other.
    private List<JsonNode> postInHalves(List<JsonNode> rows, JsonNode freed, ProblemException refused) {
        if (rows.size() == 1) {
            return List.of(refused(refused.getMessage()));
        }
        var answers = new ArrayList<>(posted(rows.subList(0, rows.size() / 2), freed, 0));
        answers.addAll(posted(rows.subList(rows.size() / 2, rows.size()), freed, 0));
        return answers;
    }

    private static void backOff(int attempt) {
        NodeClient.pause(Backoff.ofMillis(200, 12_800).pause(attempt + 1));
    }
}

package kontor.node.cli.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import kontor.kernel.model.Json;
import kontor.node.cli.terminal.Text;
import kontor.sdk.spi.Code;

/** Names the new rows of an import that may bring back entities which were purged or have expired. */
final class ReturningRows {
    private static final int MAX_IN_SUMMARY = 10;
    private static final int MAX_IN_JSON = 10_000;

    private final List<String> ids = new ArrayList<>();
    private long rows;

    void add(JsonNode outcome) {
        if (outcome.path("perhapsPurged").asBoolean() && ++rows <= MAX_IN_JSON) {
            ids.add(outcome.path("id").asText());
        }
    }

    /** Returns a line after a line break, or nothing if there are no such rows. */
    String summary() {
        var first = ids.stream().limit(MAX_IN_SUMMARY).map(id -> "'" + id + "'").collect(Collectors.joining(", "));
        return rows == 0
                ? ""
                : "\n" + Code.IMPORT_MAY_UNDO_PURGE
                        + " new rows whose id may be that of an entity that was purged or has expired: "
                        + Text.number(rows) + " (" + Text.plain(first) + (rows > MAX_IN_SUMMARY ? ", …)" : ")")
                        + "; --hold-new refuses such rows";
    }

    void addTo(ObjectNode result) {
        result.set("perhapsPurged", Json.of(ids));
    }
}

package kontor.kernel.release;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.run.replay.Excerpts;

/** Counts the rows that have a problem, and names the first few. */
final class RowTally {
    private static final int MAX_NAMED = 10;

    private final List<String> named = new ArrayList<>();
    private long count;

    void add(JsonNode row, String detail) {
        if (count++ < MAX_NAMED) {
            named.add("'" + row.path("id").asText() + "'" + (detail.isEmpty() ? "" : ": " + Excerpts.brief(detail)));
        }
    }

    long count() {
        return count;
    }

    String names() {
        return String.join(", ", named) + (count > MAX_NAMED ? ", …" : "");
    }
}

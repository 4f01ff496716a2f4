package kontor.node.cli.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Chooses the nouns of an export. With a condition, it says which are left out, so that nobody takes the export for complete. */
public record ExportedNouns(NodeClient client, @Nullable String where, PrintWriter err) {
    private static final Set<String> OF_EVERY_ROW = Set.of("version", "createdAt", "updatedAt");

    /** Returns the named nouns. If there are none and {@code allByDefault} is set, returns all that have the fields of the condition. */
    public List<String> of(List<String> named, boolean allByDefault) {
        var nouns = named.isEmpty() && allByDefault ? all() : named;
        if (where != null) {
            // A condition that does not fit the last noun should not leave half an export behind.
            nouns.forEach(noun ->
                    client.get(ApiPath.of("db", noun).with("where", where).with("limit", "1")));
        }
        return nouns;
    }

    private List<String> all() {
        var needed = where == null
                ? List.<String>of()
                : fields(Json.parseWhole(where))
                        .filter(field -> !OF_EVERY_ROW.contains(field))
                        .distinct()
                        .toList();
        var chosen = new ArrayList<String>();
        var skipped = new ArrayList<String>();
        for (var noun : client.get(ApiPath.of("db")).path("items")) {
            if (noun.path("fields").findValuesAsText("name").containsAll(needed)) {
                chosen.add(noun.path("noun").asText());
            } else if (noun.path("count").asLong() > 0) {
                skipped.add(noun.path("noun").asText());
            }
        }
        var fields = String.join(" and ", needed);
        if (chosen.isEmpty() && !needed.isEmpty()) {
            throw new KontorException(
                    Code.WHERE_MISFIT, "no noun has " + fields + "; ./kontor list shows the fields of each");
        }
        if (!skipped.isEmpty()) {
            err.println("Not exported, because they do not have " + fields + ": " + String.join(", ", skipped));
        }
        return chosen;
    }

    private static Stream<String> fields(JsonNode condition) {
        return condition.isArray()
                ? condition.valueStream().flatMap(ExportedNouns::fields)
                : condition
                        .propertyStream()
                        .flatMap(member -> member.getKey().startsWith("$")
                                ? fields(member.getValue())
                                : Stream.of(member.getKey().split("\\.", 2)[0]));
    }
}

package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import kontor.kernel.model.Json;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.ChosenColumns;
import kontor.node.cli.terminal.Screen;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;
import kontor.node.cli.terminal.TimeFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the rows of a noun, or the nouns. */
@Command(
        name = "list",
        description = {
            "List the rows of a noun, or list the nouns (entity types) if none is given.",
            "",
            "Columns that do not fit are omitted. Choose columns with --fields, or use --json to see all of them."
        },
        footer = {
            "",
            "Examples:",
            "  ./kontor list",
            "  ./kontor list Account --where '{\"credits\":{\"$gte\":10}}' --sort -credits",
            "  ./kontor list Delivery --fields to,channel,status --limit 10",
            "  ./kontor list Account --all --json > accounts.ndjson"
        })
final class ListCommand extends ListingCommand {
    private static final int USUAL_CELL = 28;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "NOUN",
            description = "The noun (entity type), such as Account.")
    private @Nullable String noun;

    @Option(
            names = "--where",
            paramLabel = "JSON",
            description =
                    "Only matching rows, such as {\"status\":\"trial\"}. The operators are $eq $ne $gt $gte $lt $lte"
                            + " $in $nin $exists $startsWith $contains $matches $words $and $or $not.")
    private @Nullable String where;

    @Option(names = "--sort", paramLabel = "FIELDS", description = "Sort by these fields, such as -views,name.")
    private @Nullable String sort;

    @Option(names = "--fields", paramLabel = "FIELDS", split = ",", description = "The columns, such as name,status.")
    private List<String> fields = new ArrayList<>();

    private Supplier<Collection<String>> known = List::of;

    @Option(names = "--count", description = "Print only the number of rows.")
    private boolean count;

    @Override
    int run(NodeClient client) {
        if (noun == null) {
            return nouns(client);
        }
        if (count) {
            var answer = client.get(ApiPath.of("db", noun, "count").with("where", where));
            out().println(json() ? Json.text(answer) : Text.of(answer, "count"));
            return ExitCode.OK;
        }
        known = () -> fields(client);
        return list(client, ApiPath.of("db", noun).with("where", where).with("sort", sort), "no row matches");
    }

    private List<String> fields(NodeClient client) {
        for (var item : client.get(ApiPath.of("db")).path("items")) {
            if (item.path("noun").asText().equals(noun)) {
                return item.path("fields").findValuesAsText("name");
            }
        }
        return List.of();
    }

    private int nouns(NodeClient client) {
        var items = client.get(ApiPath.of("db")).path("items");
        if (json()) {
            items.forEach(this::printJson);
            return ExitCode.OK;
        }
        var table = new TextTable("NOUN", "ROWS", "BUSINESS", "FIELDS");
        for (var item : items) {
            table.row(
                    Text.of(item, "noun"),
                    Text.of(item, "count"),
                    Text.of(item, "business"),
                    String.join(", ", item.path("fields").findValuesAsText("name")));
        }
        print(table);
        return ExitCode.OK;
    }

    @Override
    TextTable table(List<JsonNode> items) {
        return table(items, columns(items, Screen.width()), Instant.now());
    }

    private static TextTable table(List<JsonNode> items, List<String> columns, Instant now) {
        var heads = new ArrayList<String>();
        heads.add("ID");
        heads.addAll(columns);
        heads.addAll(List.of("VERSION", "UPDATED"));
        var table = new TextTable(heads).neverTruncate("ID");
        for (var item : items) {
            var cells = new ArrayList<String>();
            cells.add(Text.of(item, "id"));
            columns.forEach(column -> cells.add(cell(item, column)));
            cells.add(Text.of(item, "version"));
            cells.add(TimeFormat.relative(item.get("updatedAt"), now));
            table.row(cells);
        }
        return table;
    }

    private static String cell(JsonNode item, String column) {
        return TimeFormat.exact(ChosenColumns.value(item, column));
    }

    /** Returns the selected fields, or else as many as fit on a line, omitting those that are null in every row. */
    List<String> columns(List<JsonNode> items, int width) {
        if (!fields.isEmpty()) {
            return ChosenColumns.of(fields, items, known);
        }
        var names = new LinkedHashSet<String>();
        items.forEach(item -> item.path("state").properties().forEach(field -> {
            if (!field.getValue().isNull() && !field.getKey().equals("id")) {
                names.add(field.getKey());
            }
        }));
        var columns = new ArrayList<String>();
        int left = width - widest(items, item -> Text.of(item, "id")) - "  VERSION  12 min ago".length();
        for (var name : names) {
            int needed = 2 + Math.min(USUAL_CELL, Math.max(name.length(), widest(items, item -> cell(item, name))));
            if (needed <= left) {
                columns.add(name);
                left -= needed;
            }
        }
        return columns;
    }

    private static int widest(List<JsonNode> items, Function<JsonNode, String> cell) {
        return items.stream()
                .mapToInt(item -> Text.length(cell.apply(item)))
                .max()
                .orElse(0);
    }
}

package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import kontor.kernel.Names;
import kontor.kernel.model.Json;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.NodeUnreachableException;
import kontor.node.cli.client.NounSchemas;
import kontor.node.cli.terminal.Prompt;
import kontor.node.cli.terminal.Screen;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.transfer.FormatConverters;
import kontor.node.cli.transfer.ImportPreview;
import kontor.node.cli.transfer.ImportTally;
import kontor.node.cli.transfer.ImportUploader;
import kontor.node.transfer.DumpOptions;
import kontor.node.transfer.ImportFile;
import kontor.node.transfer.ImportFile.Item;
import kontor.node.transfer.ImportOptions;
import kontor.node.transfer.Questions;
import kontor.node.transfer.TextFormat;
import kontor.node.transfer.Unclear;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Imports the rows of a file into a node. */
@Command(
        name = "import",
        description = {
            "Create and update the rows of a noun from a file: CSV, an Excel workbook, a JSON array, or one JSON"
                    + " object per line.",
            "",
            "Columns map to the fields of the same name. Encoding, separator, decimal mark and dates are detected;"
                    + " you are asked about anything ambiguous. Fields without a column are unchanged, and an empty"
                    + " cell clears its field. Rows that would undo an edit made in Kontor are named."
        },
        footer = {
            "",
            "Examples:",
            "  ./kontor import Patient patients.csv --dry-run",
            "  ./kontor import Patient patients.csv --no-rules",
            "  ./kontor import Patient patients.csv --map \"Geburtstag=born\" --skip Notiz",
            "  ./kontor import Patient patients.xlsx --sheet 2024",
            "  ./kontor import Patient patients.csv --dates d/M/yyyy --decimal ,"
        })
final class ImportCommand extends NodeCommand {
    private static final int SHOWN = 3;

    @Parameters(index = "0", paramLabel = "NOUN", description = "The noun (entity type), such as Patient.")
    private String noun = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The file: .csv, .xlsx, .json or .ndjson.")
    private Path file = Path.of("");

    @Option(
            names = "--dry-run",
            description =
                    "Preview the import without changing anything: show the first rows, and count the changes and the"
                            + " rules that would start.")
    private boolean dryRun;

    @Option(
            names = "--no-rules",
            description =
                    "Do not start rules, wake runs or notify subscribers. Requires the administer permission on the noun.")
    private boolean noRules;

    @Option(
            names = "--keep-edits",
            description = "Leave out the rows that would undo what was created, changed or deleted in Kontor.")
    private boolean keepEdits;

    @Option(
            names = "--overwrite-edits",
            description =
                    "Import such rows, too. In edition 2, those that would undo a later edit are otherwise refused.")
    private boolean overwriteEdits;

    @Option(
            names = "--hold-new",
            description =
                    "Refuse the rows with unknown ids, if entities of the noun may have been purged or have expired.")
    private boolean holdNew;

    @Option(
            names = "--refused",
            paramLabel = "FILE",
            description = "The file for refused rows and their reasons; next to the input by default.")
    private @Nullable Path refused;

    @Option(names = "--sheet", paramLabel = "NAME", description = "The sheet to import, if the workbook has several.")
    private @Nullable String sheet;

    @Option(
            names = "--format",
            paramLabel = "NAME",
            description =
                    "What has written the file: csv, postgres-csv, postgres-text, mysql-outfile, mysql-batch or mysql-workbench.")
    private @Nullable String format;

    @Option(
            names = "--null",
            paramLabel = "TEXT",
            description = "The cell that stands for null, if it is not the format's usual one.")
    private @Nullable String nullText;

    @Option(
            names = "--columns",
            paramLabel = "NAME",
            split = ",",
            description = "The columns of a database's export that has no header.")
    private List<String> columns = new ArrayList<>();

    @Option(names = "--id", paramLabel = "COLUMN", description = "The column whose values are the ids.")
    private @Nullable String id;

    @Option(
            names = "--generate-ids",
            description = "Derive the ids from the rows' values, for a file without a unique column.")
    private boolean generateIds;

    @Option(names = "--map", paramLabel = "COLUMN=FIELD", description = "Map a column to a field with another name.")
    private List<String> map = new ArrayList<>();

    @Option(names = "--skip", paramLabel = "COLUMN", description = "A column to leave out.")
    private List<String> skip = new ArrayList<>();

    @Option(names = "--skip-unknown", description = "Leave out every column that matches no field.")
    private boolean skipUnknown;

    @Option(names = "--all-rows", description = "Treat every row as data, even if it looks like a total or a comment.")
    private boolean allRows;

    @Option(
            names = "--separator",
            paramLabel = "SIGN",
            converter = FormatConverters.CharacterConverter.class,
            description = "The cell separator: , ; | or tab.")
    private @Nullable Character separator;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            converter = FormatConverters.EncodingConverter.class,
            description = "The file's encoding, such as windows-1252.")
    private FormatConverters.@Nullable Encoding encoding;

    @Option(
            names = "--decimal",
            paramLabel = "SIGN",
            converter = FormatConverters.CharacterConverter.class,
            description = "The decimal mark: , or .")
    private @Nullable Character decimal;

    @Option(names = "--dates", paramLabel = "ORDER", description = "How dates are written: d/M/yyyy or M/d/yyyy.")
    private @Nullable String dates;

    @Option(
            names = "--years-from",
            paramLabel = "YEAR",
            description = "The start of the hundred-year range for two-digit years, such as 1930.")
    private @Nullable Integer yearsFrom;

    @Option(
            names = "--zone",
            paramLabel = "ZONE",
            description = "The time zone for times that specify none, such as Europe/Berlin.")
    private @Nullable ZoneId zone;

    @Option(
            names = "--lists",
            paramLabel = "SIGN",
            converter = FormatConverters.CharacterConverter.class,
            description = "The separator of list elements within a cell.")
    private @Nullable Character lists;

    @Override
    int run(NodeClient client) {
        try {
            var dump = new DumpOptions(TextFormat.named(format), nullText, columns);
            var input = ImportFile.open(file, NounSchemas.fields(client, noun), options(), dump, questions());
            return upload(client, input);
        } catch (Unclear e) {
            throw usage(String.valueOf(e.getMessage()));
        } catch (KontorException e) {
            if (Code.UNREADABLE_WORKBOOK.is(e.code()) || Code.WORKBOOK_TOO_LARGE.is(e.code())) {
                throw usage(e.toString());
            }
            // The file's encoding could not be detected.
            throw Code.UNKNOWN_ENCODING.is(e.code())
                    ? usage(e.getMessage() + (String.valueOf(e.getMessage()).endsWith("?") ? "" : ": --encoding NAME"))
                    : e;
        } catch (IOException | UncheckedIOException e) {
            throw usage("the file " + file + " cannot be read" + (Files.exists(file) ? ": " + e : ": there is none"));
        }
    }

    // Since JDK 25, System.console() again returns null without a terminal.
    @SuppressWarnings("SystemConsoleNull")
    private Questions questions() {
        var console = System.console();
        return console != null && Screen.isTerminal() && !json()
                ? new Prompt(err(), console::readLine)
                : Questions.NOBODY;
    }

    private ImportOptions options() {
        Map<String, String> fields = new HashMap<>();
        var skipped = new HashSet<>(skip);
        for (var one : map) {
            int equals = one.lastIndexOf('=');
            if (equals < 1) {
                throw usage("--map is '" + one + "'; expected a column and its field, such as \"Geburtstag=born\"");
            }
            if (equals == one.length() - 1) {
                skipped.add(one.substring(0, equals));
            } else {
                var field = one.substring(equals + 1).strip();
                var other = fields.put(one.substring(0, equals).strip(), field);
                if (other != null && !other.equals(field)) {
                    throw usage("--map is '" + one + "', but that column is mapped to " + other + " already");
                }
            }
        }
        var charset = encoding == null ? null : encoding.charset();
        return new ImportOptions(
                charset,
                separator,
                decimal,
                dates,
                yearsFrom,
                zone,
                lists,
                fields,
                skipped,
                skipUnknown,
                id,
                sheet,
                allRows,
                generateIds);
    }

    // --- uploading

    private ImportUploader.Edits edits() {
        if (keepEdits && overwriteEdits) {
            throw usage("--keep-edits and --overwrite-edits are both given; give one of the two");
        }
        if (keepEdits) {
            return ImportUploader.Edits.KEEP;
        }
        // To leave out the expected versions is to ask for an import regardless of later writes.
        return overwriteEdits || skip.contains(Names.VERSION) || map.contains(Names.VERSION + "=")
                ? ImportUploader.Edits.OVERWRITE
                : ImportUploader.Edits.BY_EDITION;
    }

    private int upload(NodeClient client, ImportFile input) throws IOException {
        var job = new ImportUploader.Job(noun, String.valueOf(file.getFileName()), dryRun, noRules, edits(), holdNew);
        try (var refusals = input.refused(refused)) {
            var tally = new ImportTally(input, dryRun && refused == null ? null : refusals, dryRun, err());
            var uploads = new ImportUploader(client, job, input, tally::add);
            var first = new ArrayList<Item>();
            try {
                input.each(item -> {
                    if (first.size() < SHOWN && item.entity() != null) {
                        first.add(item);
                    }
                    uploads.add(item);
                });
                uploads.finish();
            } catch (NodeUnreachableException e) {
                throw new NodeUnreachableException(
                        "after " + Text.count(tally.rows(), "row") + ": " + e.getMessage()
                                + ". Import the same file again: rows that are already imported stay unchanged",
                        e);
            }
            show(input, first, tally);
            return tally.refused() == 0 ? ExitCode.OK : ExitCode.REFUSED;
        }
    }

    private void show(ImportFile input, List<Item> first, ImportTally tally) {
        tally.clear();
        if (json()) {
            var result = reading(input).<ObjectNode>setAll(tally.json()).put("noRules", noRules);
            if (dryRun) {
                result.set("rules", tally.rulesJson());
                var rows = result.putArray("rows");
                first.forEach(item -> rows.add((JsonNode) item.entity()));
            }
            printJson(result);
            return;
        }
        if (dryRun) {
            out().println(file + ": " + input.told());
            print(new ImportPreview(input, first).table());
        }
        // Beside the refusals, so that the output of an import stays its one line of counts.
        var notes = dryRun ? out() : err();
        input.notes().forEach(note -> notes.println("note: " + Text.plain(note.sentence())));
        notes.flush();
        if (dryRun) {
            out().println(tally.rules());
        }
        out().println(tally.summary());
    }

    private static ObjectNode reading(ImportFile input) {
        var reading = Json.object().put("read", input.told());
        var columns = reading.putArray("columns");
        input.columns()
                .forEach(column -> columns.addObject()
                        .put("column", column.name())
                        .put("field", column.field())
                        .put("read", column.read()));
        input.left().forEach(reading.putArray("left")::add);
        return reading.set("notes", Json.of(input.notes()));
    }
}

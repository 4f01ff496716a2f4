package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import kontor.files.FileLookup;
import kontor.files.PrivateFiles;
import kontor.kernel.model.Json;
import kontor.kernel.release.Inventory;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.NodeInventory;
import kontor.node.cli.client.NodeUnreachableException;
import kontor.node.cli.client.Paging;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Screen;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.transfer.ExportedNouns;
import kontor.node.cli.transfer.FormatConverters;
import kontor.node.cli.transfer.TableExporter;
import kontor.node.transfer.CsvExport;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Exports rows, messages or runs as JSON lines, or the rows of one noun as CSV or as a workbook. */
@Command(
        name = "export",
        description = {
            "Export all rows of the given nouns (entity types), or of every noun, as one JSON object per line.",
            "",
            "Each row has its noun, id, version, times and state. The node keeps working during the export; for a"
                    + " consistent snapshot, make a backup.",
            "",
            "With --xlsx or --csv, the rows of one noun are written as a spreadsheet, which ./kontor import can read back."
        },
        footer = {
            "",
            "Examples:",
            "  ./kontor export --out everything.ndjson",
            "  ./kontor export Account Invoice | jq -r .state.status",
            "  ./kontor export --where '{\"organiser\":\"jazz\"}' --out jazz.ndjson",
            "  ./kontor export --events > messages.ndjson   (the log, newest first)",
            "  ./kontor export --runs Account --out runs.ndjson",
            "  ./kontor export --run rdtqx1e9sjec37fbqpv8r --out run.ndjson",
            "  ./kontor export Account --xlsx --out accounts.xlsx",
            "  ./kontor export Account --csv > accounts.csv",
            "  ./kontor export Account --csv --separator ';' --decimal , --encoding utf-8-bom --out all.csv"
        })
final class ExportCommand extends NodeCommand {
    @Parameters(arity = "0..*", paramLabel = "NOUN", description = "The nouns; all by default.")
    private List<String> nouns = new ArrayList<>();

    @Option(
            names = "--where",
            paramLabel = "JSON",
            description =
                    "Only matching rows, such as {\"organiser\":\"jazz\"}. Without nouns, those that have the condition's fields are exported.")
    private @Nullable String where;

    @Option(names = "--events", description = "Export messages instead of rows.")
    private boolean events;

    @Option(
            names = "--runs",
            description = "Export the open runs and the rows of the given nouns, for use in a test with"
                    + " rehearse(...).resuming(file).")
    private boolean runs;

    @Option(
            names = "--run",
            paramLabel = "RUN",
            description =
                    "Export one run in any state, with its parent or branches and the rows of the given nouns, for"
                            + " use in a test with rehearse(...).replay(file).")
    private @Nullable String run;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Write to this new file instead of stdout. The file is created atomically.")
    private @Nullable Path file;

    @Option(names = "--csv", description = "Export one noun as CSV, with a header and one column per field.")
    private boolean csv;

    @Option(
            names = "--xlsx",
            description = "Export one noun as an Excel workbook, with typed cells for numbers and dates.")
    private boolean xlsx;

    @Option(
            names = "--separator",
            paramLabel = "SIGN",
            converter = FormatConverters.CharacterConverter.class,
            description = "The CSV cell separator, such as ; or tab. The default is a comma.")
    private @Nullable Character separator;

    @Option(
            names = "--decimal",
            paramLabel = "SIGN",
            converter = FormatConverters.CharacterConverter.class,
            description = "The CSV decimal mark. The default is a point.")
    private @Nullable Character decimal;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            converter = FormatConverters.EncodingConverter.class,
            description = "The CSV encoding. The default is UTF-8; utf-8-bom adds the byte order mark by which"
                    + " spreadsheets recognize it.")
    private FormatConverters.@Nullable Encoding encoding;

    @Override
    int run(NodeClient client) {
        if (run != null && (runs || events || csv || xlsx || where != null)) {
            throw usage("--run exports one run, and goes with none of --runs, --events, --csv, --xlsx and --where");
        }
        if (events && !nouns.isEmpty()) {
            throw usage("--events exports the messages and takes no nouns");
        }
        if (where != null && (events || runs)) {
            throw usage("--where selects rows, and goes with neither --events nor --runs");
        }
        if (runs && (events || csv)) {
            throw usage("--runs goes with neither --events nor --csv");
        }
        var table = xlsx ? workbook(client) : table(client);
        if (file == null) {
            return table == null ? written(export(client, out())) : written(table.toStdout(out()));
        }
        try {
            return intoFile(client, table, file.toAbsolutePath());
        } catch (IOException e) {
            throw new KontorException(
                    Code.EXPORT_FILE_UNUSABLE, "the file " + file.toAbsolutePath() + " cannot be written: " + e, e);
        }
    }

    private static int written(boolean whole) {
        return whole ? ExitCode.OK : ExitCode.REFUSED;
    }

    private TableExporter workbook(NodeClient client) {
        if (csv || runs || events || nouns.size() != 1) {
            throw usage("--xlsx writes the rows of one noun, without --csv, --runs or --events, as in:"
                    + " export Account --xlsx --out accounts.xlsx");
        }
        if (separator != null || decimal != null || encoding != null) {
            throw usage("--separator, --decimal and --encoding apply only to --csv; a workbook needs none of them");
        }
        if (file == null && Screen.isTerminal()) {
            throw usage("a workbook cannot be shown in a terminal; add --out " + nouns.getFirst() + ".xlsx");
        }
        return new TableExporter(client, nouns.getFirst(), where, null, err());
    }

    /** Returns the requested CSV export, or null for JSON lines. */
    private @Nullable TableExporter table(NodeClient client) {
        if (!csv) {
            if (separator != null || decimal != null || encoding != null) {
                throw usage("--separator, --decimal and --encoding apply only to tables; add --csv");
            }
            return null;
        }
        if (events || nouns.size() != 1) {
            throw usage("--csv writes the rows of one noun; name one, as in: export Account --csv");
        }
        char mark = decimal == null ? '.' : decimal;
        if (mark != '.' && mark != ',') {
            throw usage("--decimal is '" + mark + "'; expected . or ,");
        }
        var usual = CsvExport.Form.USUAL;
        var form = new CsvExport.Form(
                encoding == null ? usual.charset() : encoding.charset(),
                encoding != null && encoding.mark(),
                separator == null ? usual.separator() : separator,
                mark);
        return new TableExporter(client, nouns.getFirst(), where, form, err());
    }

    private int intoFile(NodeClient client, @Nullable TableExporter table, Path target) throws IOException {
        if (FileLookup.exists(target)) {
            throw new KontorException(Code.EXPORT_FILE_UNUSABLE, target + " exists already; name another file");
        }
        var part = Files.createTempFile(target.getParent(), target.getFileName() + ".", ".part");
        try {
            if (table != null) {
                table.toFile(part);
            } else {
                linesTo(client, part);
            }
            // A disk may report a failed write only now.
            PrivateFiles.sync(part);
            Files.move(part, target);
            return ExitCode.OK;
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private void linesTo(NodeClient client, Path part) throws IOException {
        try (var out = new PrintWriter(Files.newBufferedWriter(part, StandardCharsets.UTF_8))) {
            if (!export(client, out)) {
                throw new IOException("the disk may be full");
            }
        }
    }

    /** Returns whether everything was written. */
    private boolean export(NodeClient client, PrintWriter out) {
        if (events) {
            return export(client, ApiPath.of("events"), null, "message", out);
        }
        if (runs && !exportRuns(new NodeInventory(client), out)) {
            return false;
        }
        if (run != null && !exportRun(client, run, out)) {
            return false;
        }
        for (var noun : new ExportedNouns(client, where, err()).of(nouns, !runs && run == null)) {
            if (!export(client, ApiPath.of("db", noun).with("where", where), noun, "row of " + noun, out)) {
                return false;
            }
        }
        return true;
    }

    private boolean exportRun(NodeClient client, String id, PrintWriter out) {
        var progress = new Progress(err());
        long written = 0;
        try (var lines = new BufferedReader(new InputStreamReader(
                client.stream(ApiPath.of("runs", id, "export"), Map.of()), StandardCharsets.UTF_8))) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                out.println(line);
                progress.update(Text.count(++written, "line"));
            }
        } catch (IOException e) {
            throw new NodeUnreachableException("the export of run " + id + " broke off: " + e + "; try again", e);
        }
        progress.done("run " + id);
        return !out.checkError();
    }

    private boolean exportRuns(Inventory store, PrintWriter out) {
        var progress = new Progress(err());
        var now = Instant.now();
        var written = new AtomicLong();
        store.openRuns().keySet().stream()
                .sorted()
                .flatMap(store::runs)
                .takeWhile(_ -> !out.checkError())
                .forEach(run -> {
                    out.println(Json.text(run.exported(now)));
                    progress.update(Text.count(written.incrementAndGet(), "run"));
                });
        progress.done(Text.count(written.get(), "run"));
        return !out.checkError();
    }

    private boolean export(NodeClient client, ApiPath address, @Nullable String noun, String what, PrintWriter out) {
        var progress = new Progress(err());
        var written = new long[1];
        try {
            Paging.every(client, address, items -> {
                items.forEach(item -> out.println(Json.text(named(noun, item))));
                if (out.checkError()) {
                    throw new OutputClosedException();
                }
                written[0] += items.size();
                progress.update(counted(written[0], what));
            });
        } catch (OutputClosedException e) {
            return false;
        }
        progress.done(counted(written[0], what));
        return true;
    }

    /** The reader has closed the output, or the disk is full. */
    private static final class OutputClosedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static JsonNode named(@Nullable String noun, JsonNode item) {
        if (noun == null || !(item instanceof ObjectNode row)) {
            return item;
        }
        var named = Json.object().put("noun", noun);
        named.setAll(row);
        return named;
    }

    private static String counted(long number, String what) {
        var space = what.indexOf(' ');
        return space < 0
                ? Text.count(number, what)
                : Text.count(number, what.substring(0, space)) + what.substring(space);
    }
}

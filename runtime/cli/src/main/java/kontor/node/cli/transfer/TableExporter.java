package kontor.node.cli.transfer;

import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.NounSchemas;
import kontor.node.cli.client.Paging;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import kontor.node.transfer.CsvExport;
import kontor.node.transfer.TableExport;
import kontor.node.transfer.WorkbookExport;
import org.jspecify.annotations.Nullable;

/** Exports the rows of a noun as CSV or as a workbook. */
public final class TableExporter {
    private final NodeClient client;
    private final String noun;
    private final @Nullable String where;
    private final CsvExport.@Nullable Form form;
    private final PrintWriter err;

    /** Creates an exporter of CSV in this form, or of a workbook if there is none. */
    public TableExporter(
            NodeClient client, String noun, @Nullable String where, CsvExport.@Nullable Form form, PrintWriter err) {
        this.client = client;
        this.noun = noun;
        this.where = where;
        this.form = form;
        this.err = err;
    }

    public void toFile(Path file) throws IOException {
        try (var out = Files.newOutputStream(file)) {
            toBytes(out);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Writes to standard output and returns whether everything was written. */
    public boolean toStdout(PrintWriter out) {
        try {
            if (form != null && form.charset().equals(StandardCharsets.UTF_8)) {
                rows(CsvExport.to(out, NounSchemas.fields(client, noun), form), out::checkError);
            } else {
                // The command's own writer always encodes as UTF-8.
                toBytes(new FileOutputStream(FileDescriptor.out));
            }
            return true;
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    private void toBytes(OutputStream target) throws IOException {
        var fields = NounSchemas.fields(client, noun);
        var out = new BufferedOutputStream(target);
        rows(form == null ? new WorkbookExport(out, fields) : CsvExport.to(out, fields, form), () -> false);
        out.flush();
    }

    private void rows(TableExport table, BooleanSupplier outputClosed) {
        var progress = new Progress(err);
        var written = new long[1];
        try {
            Paging.every(client, ApiPath.of("db", noun).with("where", where), items -> {
                items.forEach(item -> table.write(item.path("state")));
                table.flush();
                if (outputClosed.getAsBoolean()) {
                    throw new UncheckedIOException(new IOException("the output was closed"));
                }
                written[0] += items.size();
                progress.update(Text.count(written[0], "row") + " of " + noun);
            });
            table.finish();
        } finally {
            progress.clear();
        }
        progress.done(Text.count(written[0], "row") + " of " + noun);
    }
}

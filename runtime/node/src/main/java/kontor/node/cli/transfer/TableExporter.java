package kontor.node.cli.transfer;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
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

/** Exports the rows of a noun as CSV. */
public final class TableExporter {
    private final NodeClient client;
    private final String noun;
    private final CsvExport.Form form;
    private final PrintWriter err;

    public TableExporter(NodeClient client, String noun, CsvExport.Form form, PrintWriter err) {
        this.client = client;
        this.noun = noun;
        this.form = form;
        this.err = err;
    }

    public void toFile(Path file) throws IOException {
        try (var table = CsvExport.to(Files.newOutputStream(file), NounSchemas.fields(client, noun), form)) {
            rows(table, () -> false);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Writes to standard output and returns whether everything was written. */
    public boolean toStdout(PrintWriter out) {
        try {
            if (form.charset().equals(StandardCharsets.UTF_8)) {
                return rows(CsvExport.to(out, NounSchemas.fields(client, noun), form), out::checkError);
            }
            // The command's own writer always encodes as UTF-8.
            return rows(
                    CsvExport.to(new FileOutputStream(FileDescriptor.out), NounSchemas.fields(client, noun), form),
                    () -> false);
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    private boolean rows(CsvExport table, BooleanSupplier outputClosed) {
        var progress = new Progress(err);
        var written = new long[1];
        try {
            Paging.every(client, ApiPath.of("db", noun), items -> {
                items.forEach(item -> table.write(item.path("state")));
                table.flush();
                if (outputClosed.getAsBoolean()) {
                    throw new UncheckedIOException(new IOException("the output was closed"));
                }
                written[0] += items.size();
                progress.update(Text.count(written[0], "row") + " of " + noun);
            });
        } finally {
            progress.clear();
        }
        progress.done(Text.count(written[0], "row") + " of " + noun);
        return true;
    }
}

package kontor.node.transfer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import kontor.files.FileLookup;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Writes refused rows to a file in the input's format, with an extra column for the reason. The file is created with
 * the first refused row.
 */
public final class RefusedRows implements AutoCloseable {
    /** The name of the reason column, which an import skips. */
    static final String REASON = "refused because";

    private final Table table;
    private final Path file;
    private @Nullable Sink sink;

    RefusedRows(Table table, Path file) {
        this.table = table;
        this.file = file;
    }

    /** Writes refused rows in one format. */
    interface Sink {
        void add(Table.Row row, String reason) throws IOException;

        void close() throws IOException;
    }

    /** Returns an unused path next to the input, such as {@code patients.refused.csv}. */
    public static Path beside(Path input) {
        var name = String.valueOf(input.getFileName());
        int dot = name.lastIndexOf('.') > 0 ? name.lastIndexOf('.') : name.length();
        var stem = name.substring(0, dot).replaceFirst("\\.refused(-\\d+)?$", "");
        var file = input.resolveSibling(stem + ".refused" + name.substring(dot));
        try {
            for (int i = 2; FileLookup.exists(file); i++) {
                file = input.resolveSibling(stem + ".refused-" + i + name.substring(dot));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file;
    }

    /** Adds a row. */
    public void add(ImportFile.Item item, String reason) {
        try {
            if (sink == null) {
                sink = table.sink(file);
            }
            sink.add(item.row(), reason);
        } catch (IOException | UncheckedIOException e) {
            throw unwritable(e);
        }
    }

    private KontorException unwritable(Exception e) {
        return new KontorException(Code.EXPORT_FILE_UNUSABLE, "the file " + file + " cannot be written: " + e, e);
    }

    /** Returns the file, or null if no row has been refused. */
    public @Nullable Path file() {
        return sink == null ? null : file;
    }

    @Override
    public void close() {
        try {
            if (sink != null) {
                sink.close();
            }
        } catch (IOException | UncheckedIOException e) {
            throw unwritable(e);
        }
    }
}

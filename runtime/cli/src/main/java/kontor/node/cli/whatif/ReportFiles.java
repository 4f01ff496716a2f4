package kontor.node.cli.whatif;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Writes the files of a report. */
public final class ReportFiles {
    private ReportFiles() {}

    /** Refuses, before the work begins, a file that could not be written at its end. */
    public static void requireWritable(@Nullable Path file) {
        var folder = file == null ? null : file.toAbsolutePath().getParent();
        if (file != null
                && (Files.isDirectory(file)
                        || folder == null
                        || !Files.isDirectory(folder)
                        || !Files.isWritable(folder))) {
            throw refusal(file, "it is a folder, or its folder is missing or closed");
        }
    }

    public static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw refusal(file, e.toString());
        }
    }

    static KontorException refusal(Path file, String reason) {
        return new KontorException(
                Code.REPORT_NOT_WRITTEN,
                file + " cannot be written: " + reason + "; name a file in a folder that has room");
    }
}

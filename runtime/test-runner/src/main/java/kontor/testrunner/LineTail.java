package kontor.testrunner;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the lines that another process appends to a file. */
final class LineTail {
    private final Path file;
    private long position;

    /** Empties the file. */
    LineTail(Path file) throws IOException {
        this.file = Files.writeString(file, "");
    }

    /** Returns the lines that were completed since the last call. */
    List<String> next() throws IOException {
        try (var in = Files.newInputStream(file)) {
            in.skipNBytes(position);
            var bytes = in.readAllBytes();
            int end = bytes.length;
            while (end > 0 && bytes[end - 1] != '\n') {
                end--;
            }
            position += end;
            return new String(bytes, 0, end, StandardCharsets.UTF_8).lines().toList();
        }
    }
}

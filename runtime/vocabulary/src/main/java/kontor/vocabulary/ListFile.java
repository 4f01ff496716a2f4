package kontor.vocabulary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.annotation.processing.Filer;
import javax.tools.StandardLocation;

/** A file with one entry on each line, in the compiler's output. */
record ListFile(Filer filer, String path) {
    static ListFile ofService(Filer filer, String service) {
        return new ListFile(filer, "META-INF/services/" + service);
    }

    /** Returns the text that an earlier build or the copying of resources has left. */
    Optional<String> text() {
        try {
            return Optional.of(filer.getResource(StandardLocation.CLASS_OUTPUT, "", path())
                    .getCharContent(true)
                    .toString());
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    /** Returns the file's URI, or an empty text if the compiler has none for a file that does not exist. */
    String place() {
        try {
            return filer.getResource(StandardLocation.CLASS_OUTPUT, "", path())
                    .toUri()
                    .toString();
        } catch (IOException absent) {
            return "";
        }
    }

    static List<String> entries(String text) {
        return text.lines()
                .map(line -> line.replaceFirst("#.*", "").strip())
                .filter(line -> !line.isEmpty())
                .toList();
    }

    void write(Collection<String> lines) {
        try (var out =
                filer.createResource(StandardLocation.CLASS_OUTPUT, "", path()).openOutputStream()) {
            for (var line : lines) {
                out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + path(), e);
        }
    }
}

package kontor.node.growth;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A line of {@code probes.txt}: an operation, and the reason for which it may grow. */
record Probe(String text, @Nullable MustGrow reason) {
    static final List<Probe> ALL = read();

    private static List<Probe> read() {
        try {
            return Files.readAllLines(Path.of("src/test/resources/kontor/node/growth/probes.txt")).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" => ", 2))
                    .map(parts -> new Probe(parts[0], parts.length == 1 ? null : MustGrow.valueOf(parts[1])))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String kind() {
        return text.split(" ", 2)[0];
    }

    String rest() {
        return text.substring(kind().length()).strip();
    }

    boolean isSlow() {
        return text.equals("START") || text.contains("/subscriptions");
    }

    boolean mayGrowOn(String store) {
        return reason != null && reason.appliesTo(store);
    }
}

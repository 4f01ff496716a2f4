package kontor.node.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import kontor.node.access.Caller;
import kontor.seeds.Chaos;

/** Edits a file under {@code kontor dev} repeatedly (twenty times with {@code --long}), and counts the class loaders that stay in its heap. */
record Reloads(String file) implements PageReader.Detour {
    private static final int EDITS = Chaos.size(3, 20);
    private static final Pattern LOADERS =
            Pattern.compile("(?m)^ *\\d+: +(\\d+) +\\d+ +kontor.node.ReleaseClassLoader$");

    /** The release that runs, and the first one, which the node holds until it stops. */
    private static final int KEPT = 2;

    @Override
    public void look(Terminal dev, Path project) throws IOException {
        var source = project.resolve(file);
        var original = Files.readString(source);
        for (int edit = 1; edit <= EDITS; edit++) {
            long before = swaps(dev);
            // Every line moves, so that each edit is another release.
            Files.writeString(source, "\n".repeat(edit) + original);
            Caller.await(() -> swaps(dev) > before);
        }
        // A release is dropped in several collections, with its drivers and resources in between.
        int loaders = loaders(dev);
        for (int collections = 0; loaders > KEPT && collections < 20; collections++) {
            loaders = loaders(dev);
        }
        assertThat(loaders)
                .as("class loaders of releases after %d edits:%n%s", EDITS, dev.said())
                .isBetween(1, KEPT);
    }

    private static long swaps(Terminal dev) {
        return dev.said().lines().filter(line -> line.contains("swapped in")).count();
    }

    private static int loaders(Terminal dev) throws IOException {
        var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        var process = new ProcessBuilder(jcmd, Long.toString(dev.pid()), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        var found = LOADERS.matcher(new String(process.getInputStream().readAllBytes(), UTF_8));
        return found.find() ? Integer.parseInt(found.group(1)) : 0;
    }
}

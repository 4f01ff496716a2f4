package kontor.style;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The sources of all tests and contracts in the repository. */
final class TestSources {
    private static final Path ROOT = Path.of("../..");

    private static final Pattern TEST_SOURCE =
            Pattern.compile("([^/]+/[^/]+/src/test/java|runtime/(testkit|store-contract)/src/main/java)/.*\\.java");

    private TestSources() {}

    /** Returns the text of each file by its path. */
    static Map<String, String> read() throws IOException {
        var sources = new TreeMap<String, String>();
        for (var folder : List.of("runtime", "business-examples")) {
            try (var modules = Files.list(ROOT.resolve(folder))) {
                for (var module : modules.toList()) {
                    read(module.resolve("src"), sources);
                }
            }
        }
        return sources;
    }

    private static void read(Path folder, Map<String, String> sources) throws IOException {
        try (var files = Files.isDirectory(folder) ? Files.walk(folder) : Stream.<Path>empty()) {
            for (var file : files.toList()) {
                var path = ROOT.relativize(file).toString().replace('\\', '/');
                if (TEST_SOURCE.matcher(path).matches()) {
                    sources.put(path, Files.readString(file));
                }
            }
        }
    }
}

package kontor.testrunner;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/** Remembers each class that failed until it passes, with the properties that it ran with, such as a seed or the long sizes. */
final class FailedClasses {
    private final Path file;
    private final Properties failed = new Properties();

    FailedClasses(Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            failed.load(new StringReader(Files.readString(file)));
        }
    }

    boolean contains(TestClass test) {
        return failed.containsKey(test.id());
    }

    boolean hasAnyIn(String module) {
        return failed.stringPropertyNames().stream().anyMatch(id -> id.startsWith(module + " "));
    }

    Map<String, String> propertiesOf(TestClass test) {
        return failed.getProperty(test.id(), "")
                .lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    }

    void failed(TestClass test, Map<String, String> properties) throws IOException {
        failed.setProperty(
                test.id(),
                properties.entrySet().stream()
                        .filter(entry -> entry.getKey().startsWith("kontor."))
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .collect(Collectors.joining("\n")));
        save();
    }

    /** A pass counts only for the whole class, and with the properties of the failure. */
    void passed(TestClass test, Map<String, String> properties) throws IOException {
        if (contains(test)
                && properties.keySet().containsAll(propertiesOf(test).keySet())
                && !new Selection(properties::get).splitsClasses()) {
            failed.remove(test.id());
            save();
        }
    }

    private void save() throws IOException {
        try (var writer = Files.newBufferedWriter(file)) {
            failed.store(writer, "The test classes that ./kontor test --failed runs");
        }
    }
}

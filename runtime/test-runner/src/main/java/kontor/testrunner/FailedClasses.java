package kontor.testrunner;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Remembers each class that failed or was interrupted until it passes, with the properties that it ran with, such as a seed or the long sizes. */
final class FailedClasses {

    private static final Pattern AFFECTS_RESULT = Pattern.compile("kontor\\.(?!archive|version|patience|test\\.).*");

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

    Map<String, String> propertiesOf(String id) {
        return failed.getProperty(id, "")
                .lines()
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    }

    List<String> ids() {
        return failed.stringPropertyNames().stream().sorted().toList();
    }

    /** Counts these classes as failed until they pass, in case the run is interrupted. */
    void planned(List<Batch> batches) throws IOException {
        batches.forEach(batch ->
                batch.tests().forEach(test -> failed.putIfAbsent(test.id(), asText(batch.properties()))));
        save();
    }

    void failed(TestClass test, Map<String, String> properties) throws IOException {
        failed.setProperty(test.id(), asText(properties));
        save();
    }

    void forget(List<String> ids) throws IOException {
        ids.forEach(failed::remove);
        save();
    }

    /** The properties that can change a result, one on each line. */
    static String asText(Map<String, String> properties) {
        return properties.entrySet().stream()
                .filter(entry -> AFFECTS_RESULT.matcher(entry.getKey()).matches())
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining("\n"));
    }

    /** A pass counts only for the whole class, and with the properties of the failure. */
    void passed(TestClass test, Map<String, String> properties) throws IOException {
        var ofFailure = new HashMap<>(propertiesOf(test.id()));
        // All seeds include the sample, but a sample says nothing about the other seeds.
        boolean coversSeeds =
                ofFailure.remove(Tier.SAMPLE) != null || !(test.hasSimulator() && properties.containsKey(Tier.SAMPLE));
        if (contains(test)
                && coversSeeds
                && properties.entrySet().containsAll(ofFailure.entrySet())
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

package kontor.testrunner;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A file with the seconds that each test class took in each {@link Tier}. */
final class Times {
    /** The table that all checkouts share. */
    static final String SAVED = "runtime/test-runner/times.txt";

    /** The times that this checkout has measured since it last saved them. */
    static final String MEASURED = "target/test-reports/times.txt";

    /** A new class should rather start too early than too late. */
    private static final long UNMEASURED = 60;

    private static final String NONE = "-";
    private static final Pattern ROW = Pattern.compile("((\\d{1,7}|-)\\s+){3}\\S+\\s+\\S+");
    private static final String HEADER = """
            # The seconds that each test class took beside the others. ./kontor test --save-times refreshes them.
            # test integration   long  module and class
            """;

    private final Path file;
    private final Map<String, Map<Tier, Long>> byClass = new TreeMap<>();

    /** Reads a table. A missing file is an empty one. */
    Times(Path file) throws IOException {
        this.file = file;
        var text = Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
        Line.in(text).forEach(line -> read(line.number(), line.content()));
    }

    private void read(int number, String line) {
        if (!ROW.matcher(line).matches()) {
            throw new Refusal(
                    "%s:%d is \"%s\". Expected three numbers or dashes, a module and a class. Correct or delete the line."
                            .formatted(file, number, line));
        }
        var words = List.of(line.split("\\s+", -1));
        for (var tier : Tier.values()) {
            if (!words.get(tier.ordinal()).equals(NONE)) {
                row(words.get(3) + " " + words.get(4)).put(tier, Long.parseLong(words.get(tier.ordinal())));
            }
        }
    }

    private Map<Tier, Long> row(String id) {
        return byClass.computeIfAbsent(id, _ -> new EnumMap<>(Tier.class));
    }

    /** Returns the seconds to expect. For a tier without a measurement, that is the longest of those that have run the class. */
    long of(TestClass test, Tier tier) {
        var row = byClass.getOrDefault(test.id(), Map.of());
        var elsewhere = row.values().stream().filter(seconds -> seconds > 0).max(Long::compare);
        return row.getOrDefault(tier, elsewhere.orElse(UNMEASURED));
    }

    int classes() {
        return byClass.size();
    }

    void put(TestClass test, Tier tier, long seconds) {
        row(test.id()).put(tier, seconds);
    }

    void putAll(Times newer) {
        newer.byClass.forEach((id, seconds) -> row(id).putAll(seconds));
    }

    void retain(Predicate<String> ids) {
        byClass.keySet().removeIf(ids.negate());
    }

    void write() throws IOException {
        var text = new StringBuilder(HEADER);
        byClass.forEach((id, row) -> {
            var cells = Stream.of(Tier.values())
                    .map(tier -> row.containsKey(tier) ? String.valueOf(row.get(tier)) : NONE)
                    .toList();
            text.append("%6s %11s %6s  %s\n".formatted(cells.get(0), cells.get(1), cells.get(2), id));
        });
        Files.writeString(file, text);
    }
}

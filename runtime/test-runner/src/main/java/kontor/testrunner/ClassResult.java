package kontor.testrunner;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The outcome of a test class. A test JVM hands it to the runner as one line of a file.
 *
 * @param failures the name and stack trace of each test that failed
 * @param skipped the name and reason of each test that did not run
 */
record ClassResult(String name, Duration time, int passed, List<String> failures, List<String> skipped) {
    boolean hasFailed() {
        return !failures.isEmpty();
    }

    String toLine() {
        return name + "\t" + time.toMillis() + "\t" + passed + "\t" + encode(failures) + "\t" + encode(skipped);
    }

    static ClassResult fromLine(String line) {
        var fields = line.split("\t", -1);
        return new ClassResult(
                fields[0],
                Duration.ofMillis(Long.parseLong(fields[1])),
                Integer.parseInt(fields[2]),
                decode(fields[3]),
                decode(fields[4]));
    }

    private static String encode(List<String> texts) {
        return texts.stream()
                .map(text -> " " + URLEncoder.encode(text, StandardCharsets.UTF_8))
                .collect(Collectors.joining());
    }

    private static List<String> decode(String field) {
        return Stream.of(field.split(" ", -1))
                .skip(1)
                .map(text -> URLDecoder.decode(text, StandardCharsets.UTF_8))
                .toList();
    }
}

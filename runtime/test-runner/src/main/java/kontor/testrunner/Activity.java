package kontor.testrunner;

import java.time.Duration;

/**
 * What a test class has just begun to do. A test JVM hands it to the runner as one line of a file.
 *
 * @param name the name of the {@link ClassResult} that will end it
 * @param ownTimeout the test's {@code @Timeout}, or zero
 */
record Activity(String name, String className, String description, Duration ownTimeout) {
    String toLine() {
        return name + "\t" + className + "\t" + description.replaceAll("\\s", " ") + "\t" + ownTimeout.toSeconds();
    }

    static Activity fromLine(String line) {
        var fields = line.split("\t", -1);
        return new Activity(fields[0], fields[1], fields[2], Duration.ofSeconds(Long.parseLong(fields[3])));
    }
}

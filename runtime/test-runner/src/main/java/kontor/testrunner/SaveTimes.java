package kontor.testrunner;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * {@code ./kontor test --save-times}. It is a command of its own, because a table that changed between two partitions would move classes
 * from the later to the earlier one, and they would not run.
 */
record SaveTimes(Path root, PrintStream out) {
    static final String PROPERTY = "kontor.test.save-times";

    void run() throws IOException {
        var measured = new Times(root.resolve(Times.MEASURED));
        if (measured.classes() == 0) {
            throw new Refusal(
                    "This checkout has no new times to save. First run ./kontor test, --integration or --long,"
                            + " without naming classes, seeds or sizes.");
        }
        var open = new OpenPartitions(root).all();
        if (!open.isEmpty()) {
            throw new Refusal(
                    "The partition %s has not run here, and new times would leave some of its classes out. Run it first. If it runs elsewhere or is not needed, delete %s."
                            .formatted(open.getFirst(), OpenPartitions.FILE));
        }
        var saved = new Times(root.resolve(Times.SAVED));
        saved.putAll(measured);
        saved.retain(this::exists);
        saved.write();
        Files.delete(root.resolve(Times.MEASURED));
        out.printf(
                "Saved the times of %d test classes. %s has %d.%n", measured.classes(), Times.SAVED, saved.classes());
    }

    private boolean exists(String id) {
        var parts = id.split(" ", 2);
        return Files.exists(root.resolve(parts[0], "src/test/java", parts[1].replace('.', '/') + ".java"));
    }
}

package kontor.testrunner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The partitions of a series that this checkout has begun and not run yet. New times would move classes out of them. */
record OpenPartitions(Path root) {
    static final String FILE = "target/test-reports/open-partitions.txt";

    List<String> all() throws IOException {
        return Files.exists(root.resolve(FILE)) ? Files.readAllLines(root.resolve(FILE)) : List.of();
    }

    void ran(Partition partition) throws IOException {
        if (partition.count() == 1) {
            return;
        }
        var suffix = "/" + partition.count();
        var open = new ArrayList<>(all());
        if (open.stream().noneMatch(one -> one.endsWith(suffix))) {
            open.clear();
            IntStream.rangeClosed(1, partition.count()).forEach(number -> open.add(number + suffix));
        }
        open.remove(partition.number() + suffix);
        Files.write(root.resolve(FILE), open);
    }
}

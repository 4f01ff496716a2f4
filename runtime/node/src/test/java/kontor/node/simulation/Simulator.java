package kontor.node.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import kontor.node.simulation.Promise.Broken;

/** Plays seeds, each in a folder of its own. */
final class Simulator {
    /** A history waits for each of its many writes, and no fault of the disk is simulated: memory serves better where it is mounted. */
    private static final Path MEMORY = Path.of("/dev/shm");

    private final Club club;

    /** The business and history of a seed, and the promises that it has broken. */
    record Report(long seed, String history, List<Broken> broken) {
        @Override
        public String toString() {
            return "seed %d fails (run just this one with -Dkontor.seed=%d):\n%s\n%s"
                    .formatted(
                            seed,
                            seed,
                            broken.stream().map(Broken::toString).collect(Collectors.joining("\n")),
                            history);
        }
    }

    /** Takes the {@link Club#jars}. */
    Simulator(List<Path> jars) {
        this.club = new Club(jars);
    }

    Report play(long seed) throws IOException {
        var folder = Files.isWritable(MEMORY)
                ? Files.createTempDirectory(MEMORY, "kontor")
                : Files.createTempDirectory("kontor");
        try (var history = new History(club, seed, folder)) {
            return play(seed, history);
        } finally {
            delete(folder);
        }
    }

    private static Report play(long seed, History history) throws IOException {
        try {
            history.play();
            return new Report(seed, history.text(), Verdict.on(history));
        } catch (RuntimeException e) {
            throw new AssertionError(new Report(seed, history.text(), List.of()).toString(), e);
        }
    }

    private static void delete(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}

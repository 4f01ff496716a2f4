package kontor.node.simulation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import kontor.node.simulation.Promise.Broken;

/** Plays seeds, each in a folder of its own. */
final class Simulator {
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
        try (var folder = ScratchFolder.create();
                var history = new History(club, seed, folder.path())) {
            return play(seed, history);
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
}

package kontor.node;

import java.util.List;
import java.util.stream.Stream;

/**
 * Lowers the priority of CPU-hungry processes, so that the nodes of a concurrent cluster test do not miss heartbeats.
 */
public final class LowPriority {
    private LowPriority() {}

    /**
     * Returns the command with half the usual share of a core. It keeps its process id. With the tenth that {@code nice} gives by default, it
     * starves next to any other work, and a node misses its own limit for a start.
     */
    public static List<String> of(List<String> command) {
        return Stream.concat(Stream.of("nice", "-n", "3"), command.stream()).toList();
    }
}

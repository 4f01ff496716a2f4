package kontor.node;

import java.util.List;
import java.util.stream.Stream;

/**
 * Lowers the priority of CPU-hungry processes, so that the nodes of a concurrent cluster test do not miss heartbeats.
 */
public final class LowPriority {
    private LowPriority() {}

    /** Returns the command at a lower priority. It keeps its process id. */
    public static List<String> of(List<String> command) {
        return Stream.concat(Stream.of("nice"), command.stream()).toList();
    }
}

package kontor.node;

import java.util.List;
import java.util.stream.Stream;

/** For processes that take all the processor they can get: the nodes of a cluster's test, which run next to them, must not miss heartbeats. */
public final class LowPriority {
    private LowPriority() {}

    /** The same command, which gives way to others. It keeps its process id. */
    public static List<String> of(List<String> command) {
        return Stream.concat(Stream.of("nice"), command.stream()).toList();
    }
}

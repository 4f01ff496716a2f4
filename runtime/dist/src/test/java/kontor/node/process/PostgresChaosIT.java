package kontor.node.process;

import java.util.List;

/** The faults with nodes whose URL names both servers. */
@UsesCluster
class PostgresChaosIT extends PostgresFaults {
    @Override
    List<Integer> ports() {
        return List.of(primary.port(), standby.port());
    }
}

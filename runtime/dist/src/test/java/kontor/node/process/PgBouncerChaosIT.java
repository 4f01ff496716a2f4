package kontor.node.process;

import java.io.IOException;
import java.util.List;
import kontor.seeds.TakesMinutes;
import kontor.testkit.postgres.PgBouncer;
import org.junit.jupiter.api.AfterAll;

/** The faults with nodes that know only a PgBouncer in transaction mode. */
@UsesCluster
@TakesMinutes
class PgBouncerChaosIT extends PostgresFaults {
    private PgBouncer bouncer;

    @Override
    List<Integer> ports() throws IOException {
        bouncer = new PgBouncer(primary, ROLE, PASSWORD);
        return List.of(bouncer.port());
    }

    @Override
    void promoted() throws IOException {
        bouncer.leadTo(primary);
    }

    @AfterAll
    void stopBouncer() throws IOException {
        bouncer.close();
    }
}

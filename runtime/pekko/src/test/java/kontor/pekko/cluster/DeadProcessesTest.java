package kontor.pekko.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import kontor.pekko.cluster.Ports.State;
import org.apache.pekko.actor.Address;
import org.junit.jupiter.api.Test;

class DeadProcessesTest {
    private static boolean isDead(State suspect, State... others) {
        return DeadProcesses.isDead(suspect, List.of(others), false, port -> port);
    }

    @Test
    void onlyAMajorityDeclaresAClosedPortDead() {
        assertThat(isDead(State.CLOSED, State.OPEN)).isTrue();
        assertThat(isDead(State.CLOSED, State.OPEN, State.OPEN, State.SILENT)).isTrue();
        assertThat(isDead(State.CLOSED)).as("one of two").isFalse();
        assertThat(isDead(State.CLOSED, State.CLOSED)).as("behind a firewall").isFalse();
        assertThat(isDead(State.CLOSED, State.OPEN, State.CLOSED))
                .as("two of four")
                .isFalse();
        assertThat(isDead(State.OPEN, State.OPEN)).as("paused").isFalse();
        assertThat(isDead(State.SILENT, State.OPEN)).as("cut off").isFalse();
    }

    @Test
    void withARosterHalfOfTheNodesAreEnough() {
        assertThat(DeadProcesses.isDead(State.CLOSED, List.of(), true, port -> port))
                .isTrue();
        assertThat(DeadProcesses.isDead(State.CLOSED, List.of(State.CLOSED), true, port -> port))
                .as("one of three")
                .isFalse();
        assertThat(DeadProcesses.isDead(State.OPEN, List.of(), true, port -> port))
                .as("paused")
                .isFalse();
    }

    @Test
    void aPortIsOpenWhileItsProcessLivesEvenIfThatAcceptsNothing() throws IOException {
        Address address;
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = new Address("pekko", "kontor", server.getInetAddress().getHostAddress(), server.getLocalPort());
            assertThat(Ports.probe(address)).isEqualTo(State.OPEN);
        }
        assertThat(Ports.probe(address)).isEqualTo(State.CLOSED);
    }
}

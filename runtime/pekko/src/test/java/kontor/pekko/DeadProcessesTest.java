package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import kontor.pekko.DeadProcesses.Port;
import org.apache.pekko.actor.Address;
import org.junit.jupiter.api.Test;

class DeadProcessesTest {
    private static boolean isDead(Port suspect, Port... others) {
        return DeadProcesses.isDead(suspect, List.of(others), port -> port);
    }

    @Test
    void onlyAMajorityDeclaresAClosedPortDead() {
        assertThat(isDead(Port.CLOSED, Port.OPEN)).isTrue();
        assertThat(isDead(Port.CLOSED, Port.OPEN, Port.OPEN, Port.SILENT)).isTrue();
        assertThat(isDead(Port.CLOSED)).as("one of two").isFalse();
        assertThat(isDead(Port.CLOSED, Port.CLOSED)).as("behind a firewall").isFalse();
        assertThat(isDead(Port.CLOSED, Port.OPEN, Port.CLOSED))
                .as("two of four")
                .isFalse();
        assertThat(isDead(Port.OPEN, Port.OPEN)).as("paused").isFalse();
        assertThat(isDead(Port.SILENT, Port.OPEN)).as("cut off").isFalse();
    }

    @Test
    void aPortIsOpenWhileItsProcessLivesEvenIfThatAcceptsNothing() throws IOException {
        Address address;
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = new Address("pekko", "kontor", server.getInetAddress().getHostAddress(), server.getLocalPort());
            assertThat(DeadProcesses.probe(address)).isEqualTo(Port.OPEN);
        }
        assertThat(DeadProcesses.probe(address)).isEqualTo(Port.CLOSED);
    }
}

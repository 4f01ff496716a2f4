package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import kontor.node.Patience;
import kontor.testkit.tools.Wire;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WireTest {
    private final AtomicBoolean forth = new AtomicBoolean(true);
    private final AtomicBoolean back = new AtomicBoolean(true);
    private ServerSocket echo;
    private Wire wire;
    private Socket client;
    private volatile Duration delay = Duration.ZERO;

    private final class Gate implements Wire.Gate {
        @Override
        public boolean isOpen(int origin, boolean isForth) {
            return origin == 7 && (isForth ? forth : back).get();
        }

        @Override
        public Duration delay(boolean isForth) {
            return delay;
        }
    }

    @BeforeEach
    void connect() throws IOException {
        echo = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.startVirtualThread(this::answer);
        wire = new Wire(echo.getLocalPort(), this::origin, new Gate());
        client = new Socket(InetAddress.getLoopbackAddress(), wire.port());
        client.setSoTimeout(Math.toIntExact(Patience.USUAL.toMillis()));
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        wire.close();
        echo.close();
    }

    private void answer() {
        try (var socket = echo.accept()) {
            socket.getInputStream().transferTo(socket.getOutputStream());
        } catch (IOException e) {
            // The test is over.
        }
    }

    private int origin(Socket connection) {
        return Connections.isOf(connection, ProcessHandle.current().pid()) && !Connections.isOf(connection, 1) ? 7 : -1;
    }

    private int echoOf(int value) throws IOException {
        client.getOutputStream().write(value);
        return client.getInputStream().read();
    }

    @Test
    void bytesPassBothWays() throws IOException {
        assertThat(echoOf(1)).isEqualTo(1);
        assertThat(echoOf(2)).isEqualTo(2);
    }

    @Test
    void bytesHeldInEitherDirectionArriveWhenTheGateOpens() throws IOException {
        for (var gate : new AtomicBoolean[] {forth, back}) {
            gate.set(false);
            client.setSoTimeout(100);
            assertThatThrownBy(() -> echoOf(3)).isInstanceOf(SocketTimeoutException.class);
            gate.set(true);
            client.setSoTimeout(Math.toIntExact(Patience.USUAL.toMillis()));
            assertThat(client.getInputStream().read()).isEqualTo(3);
        }
    }

    @Test
    void aDelayHoldsBytesBackInEachDirection() throws IOException {
        assertThat(echoOf(1)).isEqualTo(1);
        delay = Duration.ofMillis(50);
        long began = System.nanoTime();

        assertThat(echoOf(2)).isEqualTo(2);
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(delay.multipliedBy(2));
    }

    // These are at least 256 pieces, which would take 51 seconds if each waited for the delay of the one before it.
    @Test
    void aDelayDoesNotLimitTheThroughput() throws IOException {
        delay = Duration.ofMillis(200);
        var bytes = new byte[16 << 20];
        new Random(1).nextBytes(bytes);
        long began = System.nanoTime();

        client.getOutputStream().write(bytes);

        assertThat(client.getInputStream().readNBytes(bytes.length)).isEqualTo(bytes);
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(25));
    }

    @Test
    void eachAnswerIsARoundTripAndAnUnansweredRequestIsNone() throws IOException {
        assertThat(echoOf(1)).isEqualTo(1);
        assertThat(echoOf(2)).isEqualTo(2);
        back.set(false);
        client.setSoTimeout(100);
        assertThatThrownBy(() -> echoOf(3)).isInstanceOf(SocketTimeoutException.class);
        assertThatThrownBy(() -> echoOf(4)).isInstanceOf(SocketTimeoutException.class);
        assertThat(wire.roundTrips()).isEqualTo(2);

        back.set(true);
        client.setSoTimeout(Math.toIntExact(Patience.USUAL.toMillis()));

        assertThat(client.getInputStream().readNBytes(2)).containsExactly(3, 4);
        assertThat(wire.roundTrips()).isEqualTo(3);
    }

    @Test
    void anEndIsPassedOn() throws IOException {
        assertThat(echoOf(1)).isEqualTo(1);
        client.shutdownOutput();
        assertThat(client.getInputStream().read()).isEqualTo(-1);
    }
}

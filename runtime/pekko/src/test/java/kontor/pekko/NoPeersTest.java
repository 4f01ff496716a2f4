package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("when-pekko-changes")
class NoPeersTest {
    private static final int LARGE = 64 * 1024;

    @Test
    void aNodeWithoutAClusterAcceptsNoConnection() throws Exception {
        var stranger = SSLContext.getDefault().createSSLEngine("127.0.0.1", 1);
        stranger.setUseClientMode(true);
        var node = new NoPeers(null).createServerSSLEngine("127.0.0.1", 1);
        assertThatThrownBy(() -> shakeHands(stranger, node)).isInstanceOf(SSLException.class);
    }

    private static void shakeHands(SSLEngine client, SSLEngine server) throws SSLException {
        client.beginHandshake();
        server.beginHandshake();
        var hello = ByteBuffer.allocate(LARGE);
        client.wrap(ByteBuffer.allocate(0), hello);
        hello.flip();
        while (server.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
            server.unwrap(hello, ByteBuffer.allocate(LARGE));
            for (var task = server.getDelegatedTask(); task != null; task = server.getDelegatedTask()) {
                task.run();
            }
            server.wrap(ByteBuffer.allocate(0), ByteBuffer.allocate(LARGE));
        }
    }
}

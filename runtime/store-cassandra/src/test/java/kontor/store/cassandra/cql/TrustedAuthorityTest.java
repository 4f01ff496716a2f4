package kontor.store.cassandra.cql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import kontor.testkit.KeyStores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class TrustedAuthorityTest {
    @TempDir
    private Path folder;

    @Test
    void onlyCertificatesOfTheFileAreTrusted() throws Exception {
        var stores = new KeyStores(folder);
        var known = stores.key("known", "ip:127.0.0.1");
        var stranger = stores.key("stranger", "ip:127.0.0.1");
        stores.trusting("known");
        var context = TrustedAuthority.context(folder.resolve("known.cer"));

        assertThat(protocol(context, known)).startsWith("TLSv1.");
        assertThatThrownBy(() -> protocol(context, stranger)).isInstanceOf(SSLException.class);
    }

    @Test
    void aFileWithoutACertificateIsRefused() throws IOException {
        var file = Files.writeString(folder.resolve("ca.crt"), "-----BEGIN NOTHING-----\n");
        assertThatThrownBy(() -> TrustedAuthority.context(file))
                .hasFieldOrPropertyWithValue("code", "KON-3007")
                .hasMessageContaining("ca.crt");
    }

    // Returns the protocol that the client agrees on with a server that has this key.
    private static String protocol(SSLContext client, Path key) throws Exception {
        var keys = KeyStore.getInstance(key.toFile(), KeyStores.PASSWORD.toCharArray());
        var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, KeyStores.PASSWORD.toCharArray());
        var server = SSLContext.getInstance("TLS");
        server.init(managers.getKeyManagers(), null, null);
        var here = InetAddress.getLoopbackAddress();
        try (var listening = server.getServerSocketFactory().createServerSocket(0, 1, here)) {
            var answering = CompletableFuture.runAsync(() -> {
                try (var socket = listening.accept()) {
                    socket.getInputStream().read();
                } catch (IOException e) {
                    // The client has refused the certificate.
                }
            });
            try (var socket = (SSLSocket) client.getSocketFactory().createSocket(here, listening.getLocalPort())) {
                socket.startHandshake();
                return socket.getSession().getProtocol();
            } finally {
                answering.join();
            }
        }
    }
}

package kontor.connectors;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import kontor.testkit.KeyStores;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The check of an idle connection reads below TLS. */
class IdleTlsConnectionsTest {
    private final List<InetSocketAddress> callers = new CopyOnWriteArrayList<>();

    @Test
    void anOpenConnectionIsUsedAgainAndAClosedOneIsReplaced(@TempDir Path folder) throws Exception {
        var file = new KeyStores(folder).key("partner", "ip:127.0.0.1").toFile();
        var keys = KeyStore.getInstance(file, KeyStores.PASSWORD.toCharArray());
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(keys);
        var tls = context(keys, trust);
        var client = Connections.careful(new OkHttpClient.Builder())
                .sslSocketFactory(tls.getSocketFactory(), (X509TrustManager) trust.getTrustManagers()[0])
                .build();

        int port = postTwice(client, tls, 0);
        postTwice(client, tls, port);

        assertThat(callers).hasSize(4);
        assertThat(callers.stream().distinct()).as("connections").hasSize(2);
    }

    private static SSLContext context(KeyStore keys, TrustManagerFactory trust) throws GeneralSecurityException {
        var own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        own.init(keys, KeyStores.PASSWORD.toCharArray());
        var tls = SSLContext.getInstance("TLS");
        tls.init(own.getKeyManagers(), trust.getTrustManagers(), null);
        return tls;
    }

    /** Starts a server for two requests, stops it, and returns its port. */
    private int postTwice(OkHttpClient client, SSLContext tls, int port) throws IOException {
        var server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                callers.add(exchange.getRemoteAddress());
                exchange.sendResponseHeaders(204, -1);
            }
        });
        server.start();
        try {
            var request = new Request.Builder()
                    .url("https://127.0.0.1:" + server.getAddress().getPort())
                    .post(RequestBody.create(new byte[1]))
                    .build();
            client.newCall(request).execute().close();
            client.newCall(request).execute().close();
            return server.getAddress().getPort();
        } finally {
            server.stop(0);
        }
    }
}

package kontor.pekko;

import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import scala.Option;

/**
 * The TLS provider of a node without a cluster. Pekko listens on a loopback port even then. Without a certificate no handshake
 * succeeds, so no other program on the machine can talk to the node through that port.
 */
public final class NoPeers implements SSLEngineProvider {
    private final SSLContext context;

    /** Called by Pekko. */
    @SuppressWarnings("unused") // Pekko looks for a constructor with this parameter
    public NoPeers(ActorSystem system) throws GeneralSecurityException {
        context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[0], new TrustManager[0], null);
    }

    @Override
    public SSLEngine createServerSSLEngine(String host, int port) {
        var engine = context.createSSLEngine(host, port);
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(true);
        return engine;
    }

    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
        var engine = context.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        return engine;
    }

    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
        return refused();
    }

    @Override
    public Option<Throwable> verifyServerSession(String host, SSLSession session) {
        return refused();
    }

    private static Option<Throwable> refused() {
        return Option.apply(new GeneralSecurityException("this node has no cluster"));
    }
}

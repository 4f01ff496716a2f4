package kontor.store.cassandra.cql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** TLS that trusts the certificates of one file and no others. */
final class TrustedAuthority {
    private TrustedAuthority() {}

    /** Returns a TLS context for a file of PEM certificates. Refused with KON-3007 if the file has none. */
    static SSLContext context(Path file) {
        try (var in = Files.newInputStream(file)) {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            int number = 0;
            for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                store.setCertificateEntry("authority-" + number++, certificate);
            }
            if (number == 0) {
                throw new KontorException(
                        Code.CASSANDRA_NOT_CONNECTED, "the file " + file.toAbsolutePath() + " has no certificate");
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            var context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new KontorException(
                    Code.CASSANDRA_NOT_CONNECTED,
                    "the certificates of Cassandra's authority cannot be read from " + file.toAbsolutePath() + ": " + e
                            + "; expected a PEM file");
        }
    }
}

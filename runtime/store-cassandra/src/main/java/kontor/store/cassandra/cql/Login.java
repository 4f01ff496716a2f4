package kontor.store.cassandra.cql;

import com.datastax.oss.driver.api.core.auth.PlainTextAuthProviderBase;
import com.datastax.oss.driver.api.core.metadata.EndPoint;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import kontor.store.cassandra.CassandraSettings;

/** Gives each new connection the password that is current then. */
public final class Login extends PlainTextAuthProviderBase {
    // The settings are released records, which have no place for a password's source.
    private static final Map<CassandraSettings.Credentials, Supplier<String>> SOURCES = new ConcurrentHashMap<>();

    private final String user;
    private final Supplier<String> password;

    Login(CassandraSettings.Credentials first) {
        super("kontor");
        user = first.user();
        password = SOURCES.getOrDefault(first, first::password);
    }

    /** Returns credentials with the current password. Sessions that are opened with them ask the source again for each connection. */
    public static CassandraSettings.Credentials rotating(String user, Supplier<String> password) {
        var first = new CassandraSettings.Credentials(user, password.get());
        SOURCES.put(first, password);
        return first;
    }

    @Override
    protected Credentials getCredentials(EndPoint endPoint, String serverAuthenticator) {
        return new Credentials(user.toCharArray(), password.get().toCharArray());
    }
}

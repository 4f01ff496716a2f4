package kontor.store.cassandra.shard;

import com.datastax.oss.driver.api.core.CqlSession;
import java.lang.reflect.Proxy;
import kontor.store.cassandra.cql.Cql;

/** A stand-in for tests that must not send any request to Cassandra. */
final class NoCassandra {
    private NoCassandra() {}

    static Cql cql() {
        return new Cql((CqlSession) Proxy.newProxyInstance(
                NoCassandra.class.getClassLoader(), new Class<?>[] {CqlSession.class}, (_, method, _) -> {
                    throw new AssertionError("no request to Cassandra is expected here: " + method);
                }));
    }
}

package kontor.store.cassandra.cql;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.DriverExecutionException;
import com.datastax.oss.driver.api.core.connection.BusyConnectionException;
import com.datastax.oss.driver.api.core.connection.ConnectionInitException;
import com.datastax.oss.driver.api.core.connection.CrcMismatchException;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.servererrors.ServerError;
import com.datastax.oss.driver.api.core.servererrors.SyntaxError;
import com.datastax.oss.driver.api.core.servererrors.UnauthorizedException;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Which failures of Cassandra's driver are outages, whose requests are retried. */
final class CqlFailuresTest {
    private static final Node NODE = (Node) Proxy.newProxyInstance(
            Node.class.getClassLoader(), new Class<?>[] {Node.class}, (_, method, _) -> switch (method.getName()) {
                case "hashCode" -> 1;
                case "equals" -> true;
                default -> "a node";
            });

    static Stream<Throwable> outages() {
        return Stream.of(
                new UnauthorizedException(NODE, "Unable to perform authorization of permissions: Operation timed out"),
                new UnauthorizedException(
                        NODE,
                        "Unable to perform authorization of super-user permission: Cannot achieve consistency level QUORUM"),
                new ServerError(NODE, "java.util.concurrent.RejectedExecutionException: MutationStage has shut down"),
                new BusyConnectionException(1024),
                new ConnectionInitException("timed out", null),
                new CrcMismatchException("CRC mismatch on payload"),
                new DriverExecutionException(new IOException("Connection reset")));
    }

    static Stream<Throwable> refusals() {
        return Stream.of(
                new UnauthorizedException(NODE, "User kontor has no MODIFY permission on <table kontor.k_log>"),
                new InvalidQueryException(NODE, "Undefined column name x"),
                new SyntaxError(NODE, "line 1:0 no viable alternative"),
                new DriverExecutionException(new InterruptedException()));
    }

    private static Stream<String> codes(Throwable failure) {
        var ofAll = AllNodesFailedException.fromErrors(List.of(Map.entry(NODE, failure)));
        return Stream.of(failure, new CompletionException(failure), ofAll)
                .map(one -> Cql.failure(one).code());
    }

    @ParameterizedTest
    @MethodSource("outages")
    void anOutageIsOneInAnyForm(Throwable failure) {
        assertThat(codes(failure)).containsOnly("KON-3502");
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void aRefusalIsNotRetried(Throwable failure) {
        assertThat(codes(failure)).containsOnly("KON-3501");
    }
}

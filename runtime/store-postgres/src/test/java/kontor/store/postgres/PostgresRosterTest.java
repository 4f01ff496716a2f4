package kontor.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kontor.kernel.port.Roster;
import kontor.kernel.port.Roster.Entry;
import kontor.kernel.port.Roster.Node;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PostgresRosterTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final int RACES = 20;
    private static final Node A = new Node("a:1", 1);
    private static final Node B = new Node("b:1", -2);
    private static final Node C = new Node("c:1", 3);

    private Roster one;
    private Roster other;

    @BeforeEach
    void connect() throws SQLException {
        var server = PostgresServer.shared();
        var url = server.url(server.newDatabase()) + "?user=" + PostgresServer.USER;
        var settings = PostgresSettings.of(PostgresUrl.parse(url, server.password()), "kontor");
        try (var database = new Database(settings, "test", 1)) {
            Tables.create(database, 8);
        }
        one = new PostgresRoster(settings);
        other = new PostgresRoster(settings);
    }

    @AfterEach
    void close() {
        one.close();
        other.close();
    }

    private List<Node> listed() {
        return one.entries().stream().map(Entry::node).toList();
    }

    private static List<Boolean> atOnce(BooleanSupplier... calls) {
        var started = Stream.of(calls)
                .map(call -> CompletableFuture.supplyAsync(call::getAsBoolean, Thread::startVirtualThread))
                .toList();
        return started.stream().map(CompletableFuture::join).toList();
    }

    @Test
    void ofTwoNodesThatFormAClusterAtOnceOneDoes() {
        for (int i = 0; i < RACES; i++) {
            assertThat(atOnce(() -> one.enter(A, List.of(), LONG), () -> other.enter(B, List.of(), LONG)))
                    .containsExactlyInAnyOrder(true, false);
            assertThat(listed()).hasSize(1).allSatisfy(one::leave);
        }
    }

    @Test
    void ofTwoNodesThatExpelEachOtherOneRemains() {
        for (int i = 0; i < RACES; i++) {
            one.enter(A, List.of(), LONG);
            other.enter(B, List.of(A), LONG);
            var won = atOnce(() -> one.expel(A, List.of(B)), () -> other.expel(B, List.of(A)));
            assertThat(won).containsExactlyInAnyOrder(true, false);
            assertThat(listed()).containsExactly(won.getFirst() ? A : B).allSatisfy(one::leave);
        }
    }

    @Test
    void anExpelledNodeNeverWinsAgainNotEvenAfterTheWinnersLease() {
        one.enter(A, List.of(), Duration.ZERO);
        one.enter(B, List.of(A), LONG);
        assertThat(one.expel(A, List.of(B))).isTrue();

        assertThat(other.renew(B, LONG)).isFalse();
        assertThat(other.expel(B, List.of(A))).isFalse();
        assertThat(listed()).containsExactly(A);
    }

    @Test
    void aNewClusterFormsOnlyWhenAllLeasesHaveExpiredAndEndsTheOldOne() {
        one.enter(A, List.of(), Duration.ZERO);
        one.enter(B, List.of(A), Duration.ZERO);
        assertThat(one.renew(B, LONG)).isTrue();
        assertThat(one.entries()).containsExactly(new Entry(A, true), new Entry(B, false));
        assertThat(other.enter(C, List.of(), LONG)).isFalse();

        one.renew(B, Duration.ZERO);
        assertThat(other.enter(C, List.of(), LONG)).isTrue();
        assertThat(one.renew(A, LONG)).isFalse();
        assertThat(one.enter(new Node("d:1", 4), List.of(A, B), LONG))
                .as("a node that has joined the old cluster")
                .isFalse();
        assertThat(listed()).containsExactly(C);
    }

    @Test
    void aNodeThatStartsAgainIsNotMistakenForItsPredecessor() {
        var again = new Node(B.address(), 7);
        one.enter(A, List.of(), LONG);
        one.enter(B, List.of(A), LONG);
        assertThat(one.enter(again, List.of(), LONG)).isFalse();
        assertThat(one.enter(again, List.of(A), LONG)).isTrue();

        one.expel(A, List.of(B));
        one.leave(B);
        assertThat(one.renew(B, LONG)).isFalse();
        assertThat(listed()).containsExactly(A, again);
    }
}

package kontor.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A process stalls inside a transaction until the server ends it. */
@Tag("slow")
@Timeout(60)
final class StalledTransactionTest {
    private final PostgresSettings settings = Schemas.fresh();
    private final Database database = new Database(settings, "test", 1);
    private final AtomicInteger attempts = new AtomicInteger();

    @BeforeEach
    void createTable() {
        Schemas.query(settings, "CREATE SCHEMA {schema}; CREATE TABLE {schema}.attempt(number int)");
    }

    @AfterEach
    void close() {
        database.close();
    }

    private int insertAndStall(Session session, int stalls) throws SQLException {
        int attempt = attempts.incrementAndGet();
        session.update("INSERT INTO {schema}.attempt VALUES (?)", attempt);
        if (attempt <= stalls) {
            var process = session.query("SELECT pg_backend_pid()", row -> row.getInt(1))
                    .getFirst();
            session.update("SET LOCAL idle_in_transaction_session_timeout = '1ms'");
            while (!Schemas.query(settings, "SELECT pid FROM pg_stat_activity WHERE pid = " + process)
                    .isEmpty()) {
                Thread.onSpinWait();
            }
        }
        return attempt;
    }

    @Test
    void theTransactionIsRepeatedAndTakesEffectOnce() {
        int committed = database.transaction(session -> insertAndStall(session, 2));

        assertThat(committed).isEqualTo(3);
        assertThat(Schemas.query(settings, "SELECT number FROM {schema}.attempt"))
                .containsExactly("3");
    }

    @Test
    void aTransactionThatAlwaysStallsIsRefusedAndHasNoEffect() {
        assertThatThrownBy(() -> database.transaction(session -> insertAndStall(session, Integer.MAX_VALUE)))
                .isInstanceOfSatisfying(
                        KontorException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(Code.POSTGRES_UNREACHABLE.id()))
                .hasMessageContaining("idle-in-transaction");

        assertThat(Schemas.query(settings, "SELECT number FROM {schema}.attempt"))
                .isEmpty();
    }
}

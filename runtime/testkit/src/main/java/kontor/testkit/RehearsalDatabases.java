package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import java.sql.Connection;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import kontor.kernel.model.Json;
import kontor.kernel.run.Databases;
import kontor.kernel.run.SqlCall;
import kontor.kernel.sql.Dialect;
import kontor.kernel.sql.KeyedTransaction;
import kontor.kernel.sql.ReadOnlyQuery;
import kontor.kernel.sql.SqlSession;
import kontor.kernel.sql.StepTable;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas.Opener;
import kontor.sdk.spi.Code;

/** The real databases of a rehearsal, with the protocol of a node. Each playthrough has one connection to each. */
final class RehearsalDatabases implements Databases {
    private static final Duration KEEP = Duration.ofDays(1);

    // All rehearsals make the same keys. The plays of one share theirs, so a database that outlives them is written
    // once.
    private final String store = UUID.randomUUID().toString();
    private final Map<String, Opener<Connection>> sources = new HashMap<>();

    void add(String name, Opener<Connection> opener) {
        sources.put(name, () -> {
            var connection = opener.open();
            connection.setAutoCommit(false);
            return connection;
        });
    }

    /** Returns these databases for a run from production. A transaction whose name passes the test must not count as executed without one. */
    Databases requiredBy(Predicate<String> steps) {
        return call -> {
            if (steps.test(call.attempt().name())
                    && !sources.containsKey(call.step().source())) {
                throw new KontorException(
                        Code.NOT_CONFIGURED,
                        "the test has no database '" + call.step().source() + "'; give it one with withDatabase(...)");
            }
            return execute(call);
        };
    }

    @Override
    public JsonNode execute(SqlCall call) throws Exception {
        var attempt = call.attempt();
        var opener = sources.get(call.step().source());
        if (opener == null) {
            return withoutDatabase(call);
        }
        var connection = attempt.resource(opener, opener);
        var dialect = Dialect.of(String.valueOf(connection.getMetaData().getURL()));
        var session = new SqlSession(connection, dialect);
        if (!call.step().writes()) {
            return ReadOnlyQuery.execute(session, call.body());
        }
        var key = new KeyedTransaction.Key(
                store + ":" + attempt.key(), attempt.began().plus(KEEP), false, attempt.doubt(), KEEP);
        return Json.parseOwn(KeyedTransaction.execute(
                session,
                new StepTable(StepTable.USUAL_NAME, dialect),
                key,
                lent -> Json.text(call.body().on(lent))));
    }

    private static JsonNode withoutDatabase(SqlCall call) {
        call.attempt().doubt().set(false);
        if (call.type() == Void.class) {
            return Json.of(null);
        }
        throw new KontorException(
                Code.NOT_CONFIGURED,
                "the rehearsal has no result for it; add answering(\"sql\", \""
                        + call.attempt().name() + "\", …) or withDatabase(\""
                        + call.step().source() + "\", …)");
    }
}

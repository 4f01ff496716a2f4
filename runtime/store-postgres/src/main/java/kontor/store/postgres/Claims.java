package kontor.store.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import kontor.kernel.backend.Coalescer;
import kontor.kernel.port.Store.Claim;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/** The claims of unique values. Those that wait share a transaction. */
final class Claims {
    private static final String COLUMNS = "noun int, field text, value text, id text, version bigint";

    /** A unique value, under its field's stored name. */
    private record Value(int noun, String field, String text) {}

    private record Request(
            Value value,
            String id,
            long version,
            boolean releases,
            @Nullable String heir) {}

    private final Database database;
    private final Catalog nouns;
    private final Coalescer<Request, Optional<String>> requests = Gatherer.of(this::serve);

    Claims(Database database, Catalog nouns) {
        this.database = database;
        this.nouns = nouns;
    }

    private static Value value(Catalog nouns, Claim claim) {
        var table = nouns.get(claim.noun());
        return new Value(table.number(), table.storedField(claim.field()), claim.value());
    }

    CompletionStage<Optional<String>> claim(Claim claim) {
        return requests.ask(new Request(value(nouns, claim), claim.id(), claim.version(), false, null));
    }

    CompletionStage<Void> release(Claim claim) {
        return handOver(claim, null);
    }

    /** Releases a claim, and in the same transaction claims its value for the heir, if there is one. */
    CompletionStage<Void> handOver(Claim claim, @Nullable String heir) {
        return requests.ask(new Request(value(nouns, claim), claim.id(), claim.version(), true, heir))
                .thenRun(() -> {});
    }

    static Optional<String> owner(Session session, Catalog nouns, Claim claim) throws SQLException {
        var value = value(nouns, claim);
        var sql = new Sql(
                "SELECT id FROM {schema}.claim WHERE noun = ? AND field = ? AND value = ?",
                List.of(value.noun(), value.field(), value.text()));
        return session.indexed(sql, row -> Session.text(row, 1)).stream().findFirst();
    }

    // A statement may touch a row only once, so a value that comes again begins another transaction.
    private List<Optional<String>> serve(List<Request> all) {
        var answers = new ArrayList<Optional<String>>();
        while (answers.size() < all.size()) {
            var seen = new HashSet<Value>();
            var some = all.stream()
                    .skip(answers.size())
                    .takeWhile(request -> seen.add(request.value()))
                    .toList();
            var owners = database.read(session -> commit(session, some));
            some.forEach(request -> answers.add(
                    Optional.ofNullable(owners.get(request.value())).filter(owner -> !owner.equals(request.id()))));
        }
        return answers;
    }

    private static Map<Value, String> commit(Session session, List<Request> requests) throws SQLException {
        var claimed = new Unnest(COLUMNS);
        var released = new Unnest(COLUMNS);
        for (var one : requests) {
            var value = one.value();
            (one.releases() ? released : claimed)
                    .add(value.noun(), value.field(), value.text(), one.id(), one.version());
            if (one.heir() != null) {
                claimed.add(value.noun(), value.field(), value.text(), one.heir(), 0L);
            }
        }
        var statements = new ArrayList<>(List.of(Batch.SETTINGS));
        if (released.size() > 0) {
            var rows = new KeyedChange(
                    "{schema}.claim", released, "t.noun = u.noun AND t.field = u.field AND t.value = u.value");
            // Another node's claim of the same value changes the row, too.
            statements.add(rows.lock());
            statements.add(Sql.of(rows.delete(), " AND t.id = u.id AND t.version <= u.version"));
        }
        statements.add(Sql.of("INSERT INTO {schema}.claim AS c SELECT * FROM ", claimed.sql(), """
                 ORDER BY 1, 2, 3 ON CONFLICT (noun, field, value) DO UPDATE
                SET version = CASE c.id WHEN excluded.id THEN greatest(c.version, excluded.version) ELSE c.version END
                RETURNING noun, field, value, id"""));
        var owners = new HashMap<Value, String>();
        Writers.despiteLocks(
                        session,
                        _ -> Database.atomically(
                                session,
                                statements,
                                row -> Map.entry(
                                        new Value(row.getInt(1), Session.text(row, 2), Session.text(row, 3)),
                                        Session.text(row, 4))))
                .forEach(owner -> owners.put(owner.getKey(), owner.getValue()));
        return owners;
    }
}

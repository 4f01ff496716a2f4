package kontor.store.sql;

import static java.util.concurrent.CompletableFuture.completedStage;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import kontor.kernel.backend.Cursors;
import kontor.kernel.entity.Stored;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Aggregation;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Figure;
import kontor.kernel.port.Store.Page;
import kontor.kernel.where.Filter;
import kontor.kernel.where.RowOrder.Place;
import kontor.kernel.where.Tally;
import kontor.sdk.KontorException;
import kontor.sdk.words.Sort;
import kontor.testkit.contract.AggregateContract;
import kontor.testkit.contract.RowContract;
import kontor.testkit.memory.MemoryStore;
import kontor.testkit.postgres.PostgresServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** The contract of rows and aggregates, with a real PostgreSQL choosing, ordering and counting the rows. All else is in memory. */
@Tag("slow")
final class PostgresDialectTest implements RowContract, AggregateContract {
    private final PostgresDialect dialect = new PostgresDialect();
    private final Store memory = new MemoryStore(List.of(THING), SHARDS);
    private Connection db;

    @BeforeEach
    void createTable() throws SQLException {
        db = PostgresServer.shared().connect("postgres");
        query(Sql.of(PostgresDialect.create()), _ -> "");
    }

    @AfterEach
    void disconnect() throws SQLException {
        db.close();
    }

    @Override
    public Store store() {
        return (Store) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Store.class}, (_, method, args) -> {
                    try {
                        return answer(method, args);
                    } catch (KontorException e) {
                        return CompletableFuture.failedStage(e);
                    }
                });
    }

    @SuppressWarnings("unchecked")
    private Object answer(Method method, Object[] args) throws SQLException, ReflectiveOperationException {
        if (args[0] instanceof Stored stored) {
            query(dialect.put(stored.id(), stored.after()), _ -> "");
        }
        return switch (method.getName()) {
            case "rows" ->
                completedStage(rows((Filter) args[1], (List<Sort<?>>) args[2], (int) args[3], (String) args[4]));
            case "ids" ->
                completedStage(query(
                        RowQuery.ids(dialect, (Filter) args[1], (String) args[2], (int) args[3]), row -> id(row, 1)));
            case "count" ->
                completedStage(query(
                                Sql.of("SELECT count(*)", WhereSql.from(dialect, (Filter) args[1])),
                                row -> row.getLong(1))
                        .getFirst());
            case "aggregate" -> completedStage(aggregate((Filter) args[1], (Aggregation) args[2], (int) args[3]));
            default -> method.invoke(memory, args);
        };
    }

    private Page<EntityRow> rows(Filter where, List<Sort<?>> sort, int limit, @Nullable String cursor)
            throws SQLException {
        var after = cursor == null ? null : Cursors.place(cursor, sort.size());
        List<Place> places = query(RowQuery.keys(dialect, where, sort, after, limit + 1), row -> {
            var keys = new ArrayList<@Nullable Object>();
            for (int i = 0; i < sort.size(); i++) {
                keys.add(row.getString(3 + i));
            }
            return RowQuery.place(keys, id(row, 2));
        });
        var rows = places.stream()
                .limit(limit)
                .map(place -> new EntityRow(
                        place.id(), got(memory.entity("Thing", place.id())).orElseThrow()));
        return new Page<>(rows.toList(), places.size() > limit ? Cursors.of(places.get(limit - 1)) : null);
    }

    private List<Figure> aggregate(Filter where, Aggregation what, int limit) throws SQLException {
        var tally = new Tally(THING, what);
        // Without groups or a field, the id stands in.
        var by = Objects.requireNonNullElse(what.by(), "id");
        var fields = new FieldQuery(dialect, where, what.field() == null ? List.of(by) : List.of(by, what.field()));
        var sql = what.field() == null ? fields.counts() : fields.rows();
        for (var row : query(sql, found -> Map.entry(found.getBigDecimal(1), fields.fields(found)))) {
            var group = what.by() == null ? null : tally.group(row.getValue().getFirst());
            if (what.field() == null) {
                tally.put(group, row.getKey());
            } else {
                tally.add(group, row.getValue().getLast());
            }
        }
        return tally.figures(limit);
    }

    private static String id(ResultSet row, int column) throws SQLException {
        return new String(row.getBytes(column), StandardCharsets.UTF_8);
    }

    private interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private <T> List<T> query(Sql sql, Reader<T> reader) throws SQLException {
        try (var statement = db.prepareStatement(sql.text())) {
            for (int i = 0; i < sql.values().size(); i++) {
                var value = sql.values().get(i);
                statement.setObject(i + 1, value, value instanceof Number ? Types.BIGINT : Types.OTHER);
            }
            var result = new ArrayList<T>();
            for (var rows = statement.execute() ? statement.getResultSet() : null; rows != null && rows.next(); ) {
                result.add(reader.read(rows));
            }
            return result;
        }
    }
}

package kontor.kernel.sql;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The connection that a body gets. It cannot end the transaction, its statements can be cancelled, and it is closed
 * once the body has returned.
 */
final class BodyConnection {
    private final SqlSession session;
    private final Policy policy;
    private final Connection proxy;
    private final List<Statement> statements = new ArrayList<>();
    private volatile boolean ended;
    private @Nullable KontorException misuse;

    /** The rules of a transaction or a query. */
    @FunctionalInterface
    interface Policy {
        /** Executes statements of these kinds, or refuses them with a {@link KontorException}. */
        @Nullable
        Object execute(List<StatementKind> kinds, SqlSession.Call<@Nullable Object> call) throws SQLException;
    }

    @FunctionalInterface
    private interface Handler {
        @Nullable
        Object handle(Method method, Object[] arguments) throws SQLException;
    }

    private BodyConnection(SqlSession session, Policy policy) {
        this.session = session;
        this.policy = policy;
        this.proxy = proxy(Connection.class, this::onConnection);
    }

    /** Executes a body. A misuse of the connection is thrown even if the body has caught it. */
    static <T> T lend(SqlSession session, Policy policy, SqlWork<T> body) throws Exception {
        var lent = new BodyConnection(session, policy);
        T result;
        try {
            result = body.on(lent.proxy);
        } catch (Exception e) {
            throw lent.misuse == null ? e : lent.misuse;
        } finally {
            lent.end();
        }
        if (lent.misuse != null) {
            throw lent.misuse;
        }
        return result;
    }

    // SQLite commits nothing while a statement is open.
    private void end() {
        ended = true;
        for (var statement : statements) {
            try {
                statement.close();
            } catch (SQLException e) {
                // The next use of the connection fails, too.
            }
        }
    }

    private @Nullable Object onConnection(Method method, Object[] arguments) throws SQLException {
        var name = method.getName();
        if (name.equals("close") || name.equals("isClosed")) {
            return name.equals("close") ? null : ended;
        }
        requireOpen();
        if (name.equals("setAutoCommit") && arguments[0].equals(false)) {
            return null;
        }
        if (List.of("commit", "setAutoCommit", "abort").contains(name)
                || (name.equals("rollback") && arguments.length == 0)) {
            throw misused(endsTransaction("calls " + name + "()"));
        }
        if (name.startsWith("set") && !name.equals("setSavepoint")) {
            session.noteChange();
        }
        if (name.equals("getMetaData")) {
            var data = session.connection().getMetaData();
            return proxy(
                    DatabaseMetaData.class,
                    (called, with) -> called.getName().equals("getConnection")
                            ? proxy
                            : guarded(forward(data, called, with), called, null));
        }
        if (!Statement.class.isAssignableFrom(method.getReturnType())) {
            return forward(session.connection(), method, arguments);
        }
        var kinds = new ArrayList<>(kinds(arguments));
        if (!(forward(session.connection(), method, arguments) instanceof Statement statement)) {
            throw new SQLException("the driver has returned no statement");
        }
        statements.add(statement);
        var lent = new AtomicReference<@Nullable Object>();
        lent.set(proxy(
                method.getReturnType(),
                (called, with) -> guarded(onStatement(statement, kinds, called, with), called, lent.get())));
        return lent.get();
    }

    /** Hides the driver's statement behind a result set, because it leads to the driver's connection. */
    private static @Nullable Object guarded(@Nullable Object result, Method origin, @Nullable Object statement) {
        if (origin.getReturnType() != ResultSet.class || result == null) {
            return result;
        }
        return proxy(
                ResultSet.class,
                (called, with) -> called.getName().equals("getStatement") ? statement : forward(result, called, with));
    }

    /** The kinds are those of a prepared text, or of a batch. */
    @SuppressWarnings("NullAway") // It does not see that the call may return null.
    private @Nullable Object onStatement(
            Statement statement, List<StatementKind> kinds, Method method, Object[] arguments) throws SQLException {
        var name = method.getName();
        if (name.equals("getConnection")) {
            return proxy;
        }
        if (name.equals("close")) {
            statements.remove(statement);
        } else if (name.equals("addBatch")) {
            kinds.addAll(kinds(arguments));
        }
        if (!name.startsWith("execute")) {
            return forward(statement, method, arguments);
        }
        requireOpen();
        // Its transaction may be over, and a further statement would begin another.
        if (misuse != null) {
            throw misused(misuse);
        }
        SqlSession.Call<@Nullable Object> call = () -> forward(statement, method, arguments);
        try {
            return policy.execute(
                    arguments.length == 0 ? kinds : kinds(arguments),
                    () -> session.<@Nullable Object>execute(statement, call));
        } catch (KontorException e) {
            throw misused(e);
        }
    }

    private List<StatementKind> kinds(Object[] arguments) throws SQLException {
        var kinds = arguments.length > 0 && arguments[0] instanceof String sql
                ? StatementKind.in(sql, session.dialect())
                : List.<StatementKind>of();
        if (kinds.contains(StatementKind.ENDS_TRANSACTION)) {
            throw misused(endsTransaction("has a statement that ends the transaction"));
        }
        if (kinds.contains(StatementKind.CHANGES_SESSION)) {
            session.noteChange();
        }
        return kinds;
    }

    static KontorException endsTransaction(String how) {
        return new KontorException(
                Code.SQL_MISUSED,
                "the body " + how + ", so everything was rolled back. Leave that out: api.sql commits when the body"
                        + " returns, and rolls back when it throws; a savepoint takes back a part");
    }

    private SQLException misused(KontorException refusal) {
        if (misuse == null) {
            misuse = refusal;
        }
        return new SQLException(refusal.getMessage());
    }

    private void requireOpen() throws SQLException {
        if (ended) {
            throw new SQLException("this connection of api.sql was only valid inside its body");
        }
        session.requireRunning();
    }

    @SuppressWarnings("ReferenceEquality") // A proxy is equal to itself alone.
    private static <T> T proxy(Class<T> type, Handler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, given) -> {
            var arguments = given == null ? new Object[0] : given;
            return switch (method.getName()) {
                case "equals" -> self == arguments[0];
                case "hashCode" -> System.identityHashCode(self);
                case "unwrap" -> ((Class<?>) arguments[0]).isInstance(self) ? self : handler.handle(method, arguments);
                default -> handler.handle(method, arguments);
            };
        }));
    }

    private static @Nullable Object forward(Object target, Method method, Object[] arguments) throws SQLException {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            switch (e.getCause()) {
                case SQLException failure -> throw failure;
                case RuntimeException failure -> throw failure;
                case Error failure -> throw failure;
                case null, default -> throw new SQLException(e.getCause());
            }
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the methods of JDBC are public", e);
        }
    }
}

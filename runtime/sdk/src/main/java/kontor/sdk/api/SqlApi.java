package kontor.sdk.api;

import java.time.Duration;
import java.util.Objects;
import kontor.sdk.Lambdas.SqlBody;
import kontor.sdk.Lambdas.SqlTask;
import kontor.sdk.Retry;
import kontor.sdk.spi.Run;
import kontor.sdk.spi.SqlStep;
import kontor.sdk.spi.StepPolicy;
import org.jspecify.annotations.Nullable;

/**
 * A database of the company. Each transaction and each query is a recorded step, whose body no replay executes:
 *
 * <pre>{@code
 * api.sql("books").transaction("post", connection -> Books.post(connection, bill));
 * }</pre>
 *
 * <p>A body must not commit, roll back or use a word. After a deadlock or a crash it may be executed again, so it should
 * do nothing but use its connection.
 */
public final class SqlApi {
    private final String source;
    private final boolean orEmbedded;
    private final StepPolicy policy;

    /** For {@link kontor.sdk.Api}. */
    public SqlApi(String source, boolean orEmbedded) {
        this(Objects.requireNonNull(source, "the name of a data source"), orEmbedded, StepPolicy.OF_RULE);
    }

    private SqlApi(String source, boolean orEmbedded, StepPolicy policy) {
        this.source = source;
        this.orEmbedded = orEmbedded;
        this.policy = policy;
    }

    /** Returns this data source with a limit for each attempt, in place of the configured one. */
    public SqlApi timeout(Duration limit) {
        return new SqlApi(source, orEmbedded, new StepPolicy(limit, policy.retry()));
    }

    /**
     * Returns this data source with a retry policy in place of the rule's. When its attempts are used up and none has
     * committed, the step throws a {@link kontor.sdk.KontorException} (KON-2513), which the rule may catch.
     */
    public SqlApi retry(Retry retry) {
        return new SqlApi(source, orEmbedded, new StepPolicy(policy.timeout(), retry));
    }

    /**
     * Executes a transaction that commits exactly once, through any crash. An exception rolls it back and retries the
     * run; {@code refuse} rolls it back and is final.
     */
    @SuppressWarnings("NullAway") // Void has only null.
    public void transaction(String name, SqlTask body) {
        Objects.requireNonNull(body);
        transaction(name, Void.class, connection -> {
            body.run(connection);
            return null;
        });
    }

    /** Like {@link #transaction(String, SqlTask)}. Returns the result of the one execution that has committed. */
    public <T extends @Nullable Object> T transaction(String name, Class<T> type, SqlBody<T> body) {
        return take(name, true, type, body);
    }

    /** Reads from the database, and records the result. A write fails the run (KON-4614). */
    public <T extends @Nullable Object> T query(String name, Class<T> type, SqlBody<T> body) {
        return take(name, false, type, body);
    }

    private <T extends @Nullable Object> T take(String name, boolean writes, Class<T> type, SqlBody<T> body) {
        return Run.current()
                .sql(
                        new SqlStep(source, orEmbedded, name, writes, policy),
                        Objects.requireNonNull(type),
                        Objects.requireNonNull(body));
    }
}

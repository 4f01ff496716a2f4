package kontor.kernel.run;

import kontor.sdk.Lambdas.SqlBody;
import kontor.sdk.spi.SqlStep;
import kontor.sdk.spi.StepPolicy;
import org.jspecify.annotations.Nullable;

/** Makes steps of own code from those of {@code api.sql}. */
final class SqlSteps {
    private SqlSteps() {}

    static OwnStep of(SqlStep step, Class<?> type, Databases databases) {
        var policy = step.policy();
        var timeout = policy.timeout() == null ? databases.timeout(step.source()) : policy.timeout();
        @Nullable String name = step.name();
        return new OwnStep(
                step.writes() ? StepKind.SQL : StepKind.SQL_QUERY,
                // The data source must not hide that a name is missing.
                name == null || name.isBlank() ? "" : step.source() + "." + name,
                new StepPolicy(timeout, policy.retry()),
                type);
    }

    static <T extends @Nullable Object> OwnCode.Work work(
            SqlStep step, Class<T> type, SqlBody<T> body, Databases databases, PersonalSteps personal) {
        return attempt -> databases.execute(
                new SqlCall(step, type, attempt, connection -> attempt.stored(body.run(connection)), personal::behind));
    }
}

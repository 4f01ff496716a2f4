package kontor.kernel.run;

import kontor.kernel.sql.Databases;
import kontor.kernel.sql.SqlCall;
import kontor.sdk.Lambdas.SqlBody;
import kontor.sdk.spi.SqlStep;
import kontor.sdk.spi.StepPolicy;
import org.jspecify.annotations.Nullable;

/** Makes steps of own code from those of {@code api.sql}. */
final class SqlSteps {
    private SqlSteps() {}

    static <T extends @Nullable Object> OwnStep of(
            SqlStep step, Class<T> type, SqlBody<T> body, Databases databases, PersonalSteps personal) {
        var policy = step.policy();
        var timeout = policy.timeout() == null ? databases.timeout(step.source()) : policy.timeout();
        @Nullable String name = step.name();
        return new OwnStep(
                step.writes() ? StepKind.SQL : StepKind.SQL_QUERY,
                // The data source must not hide that a name is missing.
                name == null || name.isBlank() ? "" : step.source() + "." + name,
                new StepPolicy(timeout, policy.retry()),
                type,
                attempt -> databases.execute(new SqlCall(
                        step, type, attempt, connection -> attempt.stored(body.run(connection)), personal::behind)));
    }
}

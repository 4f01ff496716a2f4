package kontor.kernel.run.step;

import kontor.kernel.run.Databases;
import kontor.kernel.run.OwnCode;
import kontor.kernel.run.SqlCall;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.replay.PersonalSteps;
import kontor.sdk.Lambdas.SqlBody;
import kontor.sdk.spi.SqlStep;
import kontor.sdk.spi.StepPolicy;
import org.jspecify.annotations.Nullable;

/** Makes steps of own code from those of {@code api.sql}. */
public final class SqlSteps {
    private SqlSteps() {}

    public static OwnStep of(SqlStep step, Class<?> type, Databases databases) {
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

    public static <T extends @Nullable Object> OwnCode.Work work(
            SqlStep step, Class<T> type, SqlBody<T> body, Databases databases, PersonalSteps personal) {
        return attempt -> databases.execute(
                new SqlCall(step, type, attempt, connection -> attempt.stored(body.run(connection)), personal::behind));
    }
}

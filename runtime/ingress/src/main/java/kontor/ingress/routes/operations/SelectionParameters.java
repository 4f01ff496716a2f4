package kontor.ingress.routes.operations;

import java.util.stream.Stream;
import kontor.ingress.http.QueryString;
import kontor.kernel.job.RunSelection;
import kontor.kernel.run.RunState;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The query parameters that select runs. */
final class SelectionParameters {
    private SelectionParameters() {}

    /** Returns their names, followed by others. */
    static String[] and(String... others) {
        return Stream.concat(
                        Stream.of("state", "rule", "release", "runs:subject", "runs:error", "runs:since", "runs:until"),
                        Stream.of(others))
                .toArray(String[]::new);
    }

    static RunSelection read(QueryString query) {
        var error = query.text("error");
        var since = query.instant("since");
        var until = query.instant("until");
        if (since != null && until != null && !since.isBefore(until)) {
            throw new KontorException(
                    Code.INVALID_PARAMETER,
                    "'since' is " + since + " and 'until' is " + until + "; expected 'since' to be earlier");
        }
        return new RunSelection(
                query.choice("state", RunState.class),
                query.text("rule"),
                query.text("release"),
                query.text("subject"),
                error == null ? null : error.strip(),
                since,
                until,
                null);
    }
}

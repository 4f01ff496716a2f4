package kontor.ingress.routes.operations;

import java.util.List;
import java.util.stream.Stream;
import kontor.ingress.http.QueryString;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.RunSelection;
import kontor.kernel.run.RunState;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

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

    static RunSelection read(QueryString query, Model model) {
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
                formerNames(query.text("rule"), model));
    }

    static RunSelection ofRule(String rule, Model model) {
        return new RunSelection(null, rule, null, null, null, null, null, formerNames(rule, model));
    }

    private static @Nullable List<String> formerNames(@Nullable String name, Model model) {
        if (name == null
                || !(model.rule(name) instanceof RuleModel rule)
                || !rule.name().equals(name)) {
            return null;
        }
        var former = model.lineage().part(name).names().stream()
                .filter(one -> !one.equals(name))
                .toList();
        return former.isEmpty() ? null : former;
    }
}

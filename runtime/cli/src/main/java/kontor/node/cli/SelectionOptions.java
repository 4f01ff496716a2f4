package kontor.node.cli;

import java.time.Instant;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.kernel.run.RunState;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.terminal.TimeFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select runs. */
final class SelectionOptions {
    @Option(
            names = "--state",
            paramLabel = "STATE",
            completionCandidates = States.class,
            description = "Only runs in this state: running, sleeping, waiting, blocked, retrying, completed, failed,"
                    + " refused or cancelled.")
    private @Nullable String state;

    /** The names of the states, for shell completion. */
    static final class States implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(RunState.values()).map(RunState::word).iterator();
        }
    }

    @Option(names = "--rule", paramLabel = "RULE", description = "Only runs of this rule.")
    private @Nullable String rule;

    @Option(
            names = "--subject",
            paramLabel = "ID",
            description = "Only runs about this subject, such as an order's id.")
    private @Nullable String subject;

    @Option(names = "--release", paramLabel = "RELEASE", description = "Only runs that use this release.")
    private @Nullable String release;

    @Option(names = "--error", paramLabel = "CODE", description = "Only runs whose last error has this code.")
    private @Nullable String error;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = TimeFormat.Converter.class,
            description = "Only runs that started at or after this time, or within a duration such as 2h.")
    private @Nullable Instant since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = TimeFormat.Converter.class,
            description = "Only runs that started before this time.")
    private @Nullable Instant until;

    boolean isEmpty() {
        return Stream.of(state, rule, subject, release, error, since, until).allMatch(Objects::isNull);
    }

    ApiPath addTo(ApiPath address) {
        return address.with("state", state)
                .with("rule", rule)
                .with("release", release)
                .with("subject", subject)
                .with("error", error)
                .with("since", since)
                .with("until", until);
    }
}

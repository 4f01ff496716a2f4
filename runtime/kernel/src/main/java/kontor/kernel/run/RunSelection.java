package kontor.kernel.run;

import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import kontor.kernel.message.Ids;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store.Page;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The conditions that select runs. Null accepts any value.
 *
 * @param error the code of a run's last error
 * @param since the earliest start, inclusive
 * @param until the latest start, exclusive
 * @param formerNames earlier names of the rule, whose runs are selected too
 */
@ApiStatus.Internal
public record RunSelection(
        @Nullable RunState state,
        @Nullable String rule,
        @Nullable String release,
        @Nullable String subject,
        @Nullable String error,
        @Nullable Instant since,
        @Nullable Instant until,
        @Nullable List<String> formerNames) {
    public static final RunSelection ALL = new RunSelection(null, null, null, null, null, null, null, null);

    /** Tests what the store's lists have not applied to a candidate. */
    public boolean accepts(RunRecord run) {
        return (state == null || run.state() == state)
                && (formerNames == null || run.rule().equals(rule) || formerNames.contains(run.rule()))
                && (release == null || run.release().id().equals(release))
                && (error == null || (run.error() != null && run.error().code().equalsIgnoreCase(error)))
                && (since == null || !run.startedAt().isBefore(since))
                && (until == null || run.startedAt().isBefore(until));
    }

    /** Returns runs, newest first, that have yet to be {@linkplain #accepts tested}. */
    public CompletionStage<Page<RunRecord>> candidates(Queries store, int limit, @Nullable String cursor) {
        if (subject != null) {
            return store.runsAbout(subject, state, onlyRule(), limit, cursor);
        }
        return release == null
                ? ofAllSubjects(store, limit, cursor)
                : store.runsOf(release, state, onlyRule(), limit, cursor);
    }

    public CompletionStage<Page<RunRecord>> ofAllSubjects(Queries store, int limit, @Nullable String cursor) {
        return store.runs(state, onlyRule(), limit, cursor);
    }

    private @Nullable String onlyRule() {
        return formerNames == null ? rule : null;
    }

    /** Whether all candidates are accepted. */
    public boolean needsNoTest() {
        return Stream.of(subject, error, since, until, formerNames).allMatch(Objects::isNull);
    }

    /** Whether a job takes a run. Repeating a refused run, dismissing a failed one and ending a wait have to be asked for by state. */
    public boolean isFor(Operation operation, RunRecord run) {
        return accepts(run)
                && (state != null
                        || switch (operation) {
                            case RETRY ->
                                EnumSet.of(RunState.FAILED, RunState.RETRYING, RunState.BLOCKED)
                                        .contains(run.state());
                            case WAKE -> run.state() == RunState.SLEEPING || run.state() == RunState.RETRYING;
                            case NEWEST, CANCEL, UNDO -> !run.state().ended();
                        });
    }

    /** Whether a run may be in both selections at once. */
    public boolean overlaps(RunSelection other) {
        return agree(state, other.state)
                && agree(subject, other.subject)
                && agree(release, other.release)
                && agree(upper(error), upper(other.error))
                && (agree(rule, other.rule) || wasNamed(other.rule) || other.wasNamed(rule));
    }

    private static boolean agree(@Nullable Object one, @Nullable Object other) {
        return one == null || other == null || one.equals(other);
    }

    private static @Nullable String upper(@Nullable String code) {
        return code == null ? null : code.toUpperCase(Locale.ROOT);
    }

    private boolean wasNamed(@Nullable String name) {
        return formerNames != null && formerNames.contains(name);
    }

    /** Returns it as the nodes store it to hold the runs that started before a time. It has only a hash of the subject. */
    public RunSelection asHold(Instant time) {
        var end = until != null && until.isBefore(time) ? until : time;
        return new RunSelection(
                state, rule, release, subject == null ? null : Ids.hash(subject), error, since, end, formerNames);
    }

    /** Whether {@linkplain #asHold such a selection} has a run. Unlike {@link #accepts}, it relies on no list. */
    public boolean holds(RunRecord run) {
        return accepts(run)
                && (rule == null || rule.equals(run.rule()) || wasNamed(run.rule()))
                && (subject == null
                        || subject.equals(Ids.hash(run.subject()))
                        || (run.row() != null && subject.equals(Ids.hash(run.row()))));
    }

    public RunSelection withSubjectHidden() {
        return new RunSelection(
                state, rule, release, subject == null ? null : "(hidden)", error, since, until, formerNames);
    }
}

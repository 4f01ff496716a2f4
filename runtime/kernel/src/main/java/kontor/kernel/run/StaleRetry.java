package kontor.kernel.run;

import java.util.Optional;
import java.util.Set;
import kontor.kernel.flow.FlowControl;
import kontor.kernel.flow.MergedRun;
import kontor.kernel.flow.RunKeys;
import kontor.kernel.message.Message;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.RunBrief;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * A debounced run that continues after it had failed, was blocked or was superseded. It released its turn then, and a gate keeps nothing about runs that
 * have left. So the log is searched for a newer message of its key, while the run holds the turn again.
 */
final class StaleRetry {
    private static final int PAGE = 500;

    private static final Set<String> BLOCKING =
            Code.ids(Code.REPLAY_DIFFERS, Code.CHANGED_DURING_STEP, Code.RELEASE_OUTDATED);

    private final Ticket ticket;
    private final RuleModel rule;
    private final RunHost host;

    private StaleRetry(Ticket ticket, RuleModel rule, RunHost host) {
        this.ticket = ticket;
        this.rule = rule;
        this.host = host;
    }

    /** Ends a run as superseded if a newer message has taken its place. In that case it never returns. */
    static void endIfOvertaken(Ticket ticket, RuleModel rule, RunHost host) {
        var retry = new StaleRetry(ticket, rule, host);
        if (retry.mayBeStale()) {
            retry.newerRun()
                    .ifPresent(newer -> host.finish(
                            RunHost.Progress.NONE, new RunHost.End.Returned(MergedRun.supersededBy(newer))));
        }
    }

    // A run that has slept or waited gave up its order itself, and one that compensates must finish that. A batch from
    // before the rule debounced has messages of other keys.
    private boolean mayBeStale() {
        return rule.flow().collect() instanceof FlowControl.Debounce
                && !rule.options().parallel()
                && ticket.run().row() == null
                && !BatchSteps.isInBatch(ticket.steps())
                && (hasReleasedTurn(ticket.run()) || mayBeReinstated())
                && ticket.steps().stream().noneMatch(this::goesOnRegardless);
    }

    // Its successor was forgotten, and may have slept. After a crash before its first step, any run looks like this.
    private boolean mayBeReinstated() {
        return !ticket.first() && ticket.steps().isEmpty() && ticket.run().error() == null;
    }

    private static boolean hasReleasedTurn(RunRecord run) {
        return (run.error() != null && BLOCKING.contains(run.error().code()))
                || run.operations().stream()
                        .anyMatch(one -> one.operation() == Operation.RETRY || one.operation() == Operation.NEWEST);
    }

    private boolean goesOnRegardless(StepRecord step) {
        return switch (StepKind.of(step)) {
            case SLEEP, NEXT, EACH, ALL, FIRST -> !rule.flow().exclusive();
            case UNDOING -> true;
            default -> false;
        };
    }

    private Optional<String> newerRun() {
        var own = host.model().translate(ticket.message());
        // The log has each message under the name that it was accepted with.
        return host.model().lineage().spellings(own.type()).stream()
                .flatMap(type -> newerRun(own, type).stream())
                .findFirst();
    }

    private Optional<String> newerRun(Message own, String type) {
        var key = keyOf(own);
        String cursor = null;
        do {
            var page = host.await(host.store().messages(type, own.accepted(), PAGE, cursor));
            for (var logged : page.items()) {
                var run = logged.message().accepted().isAfter(own.accepted()) ? completedRun(logged) : null;
                if (run != null && key != null && key.equals(keyOf(logged.message()))) {
                    return Optional.of(run);
                }
            }
            cursor = page.cursor();
        } while (cursor != null);
        return Optional.empty();
    }

    private @Nullable String completedRun(LoggedMessage logged) {
        var name = host.model().firstNameOf(rule.name());
        return logged.runs().stream()
                .filter(run -> run.state() == RunState.COMPLETED
                        && host.model().firstNameOf(run.rule()).equals(name))
                .map(RunBrief::id)
                .findFirst()
                .orElse(null);
    }

    /** Returns null for a message that has no key, such as one whose person was forgotten. */
    private @Nullable String keyOf(Message message) {
        try {
            return RunKeys.of(host.model(), rule, message).turn();
        } catch (RuntimeException | LinkageError e) {
            return null;
        }
    }
}

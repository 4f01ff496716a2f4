package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.TreeSet;
import kontor.kernel.guard.StackTraces;
import kontor.kernel.model.RuleAnalysis;
import kontor.kernel.model.SecretParts;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.Ticket;
import kontor.kernel.run.replay.TaintState.Taint;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Stops a run before it uses a {@code @Secret} component that it has from a record, which lacks the value. A replay passes through the
 * code that used the value when it was there, so reading the component is not enough: it must reach a new step, or the answer.
 */
public final class LostSecrets {
    private final Ticket ticket;
    private final RuleAnalysis files;

    /** Null until a result lacks a secret, so that other runs pay nothing. */
    private @Nullable TaintStack stack;

    private Set<String> names = Set.of();
    private Set<String> sources = Set.of();
    private String target = "";

    LostSecrets(Ticket ticket, RuleAnalysis files) {
        this.files = files;
        this.ticket = ticket;
    }

    /** Notes that the current step gives the rule a result as it was recorded. */
    public void recorded(Class<?> type, JsonNode result) {
        var missing = SecretParts.missing(type, result);
        if (missing.isEmpty()) {
            return;
        }
        if (stack == null) {
            var first = new TaintStack(files);
            if (first.isResultDiscarded()) {
                return;
            }
            names = new TreeSet<>();
            sources = new TreeSet<>();
            stack = first;
            stack.advance();
        }
        names.addAll(missing);
        sources.add(target);
        stack.loseResult();
    }

    /** Is called when a step begins, also one that is replayed. */
    void advance(String begun) {
        target = begun;
        if (stack != null) {
            stack.advance();
            if (!target.isEmpty() && sources.contains(target)) {
                stack.renew();
            }
        }
    }

    /** Whether the current step is given a lost secret. Its request then cannot be compared with the recorded one. */
    boolean reach(StepKind kind) {
        return stack != null
                && switch (kind) {
                    // Their lambdas take steps, which are checked in their turn.
                    case ALL, FIRST, EACH, UNDO -> stack.arguments() == Taint.SECRET;
                    default -> stack.arguments() != Taint.NONE || stack.lambdaReads();
                };
    }

    /** Whether a condition on a lost secret has led to the current step. */
    boolean haveDecided() {
        return stack != null && stack.isDecided();
    }

    boolean haveOccurred() {
        return stack != null;
    }

    /** Returns how a body ends that the code has ended in this way. */
    End checked(End end) {
        // A run with a result has completed, and is replayed by a test.
        if (stack == null || ticket.run().result() != null) {
            return end;
        }
        stack.advance();
        boolean hasTripped = stack.hasRead()
                && end instanceof End.Threw threw
                && threw.detail().contains("NullPointerException");
        if (hasTripped || (stack.hasThrown() && !(end instanceof End.Returned)) || stack.isDecided()) {
            return failure("the rule's code");
        }
        // Only a caller from outside is shown a reply's secret, and a crash has ended its wait.
        boolean isShown = ticket.run().row() == null && ticket.message().replyTo() == null && !ticket.interrupted();
        var result = end instanceof End.Returned ? stack.result() : Taint.NONE;
        return result == Taint.SECRET || (result == Taint.HOLDER && isShown) ? failure("the run's result") : end;
    }

    End failure(String user) {
        return new End.Stopped(
                Code.SECRET_LOST.id(),
                user + " needs the @Secret component " + String.join(" or ", names)
                        + ", which is never recorded: it is gone after a"
                        + " retry, sleep or restart, and does not reach another run. Obtain and use it in one step, or obtain it again"
                        + " in a new step",
                StackTraces.here());
    }
}

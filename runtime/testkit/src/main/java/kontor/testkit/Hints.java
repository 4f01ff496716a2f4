package kontor.testkit;

import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.message.Outcome;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;

/** What went wrong in a story whose assertion has failed. It is a suppressed exception, so that an IDE still compares the values of the failure. */
final class Hints extends Exception {
    private static final long serialVersionUID = 1;
    private static final int MOST = 10;

    /** A refusal comes last, because it is often intended. */
    private static final List<RunState> TROUBLED =
            List.of(RunState.FAILED, RunState.RETRYING, RunState.BLOCKED, RunState.REFUSED);

    private Hints(List<String> hints) {
        super(text(hints), null, false, false);
    }

    private static String text(List<String> hints) {
        return hints.stream().limit(MOST).collect(Collectors.joining("\n  - ", "This may be why:\n  - ", ""))
                + (hints.size() > MOST ? "\n  and " + (hints.size() - MOST) + " more; see world.runs()" : "");
    }

    /** Returns an assertion whose failure has the hints, if there are any. */
    static Consumer<Rehearsed> addedTo(Consumer<Rehearsed> assertion) {
        return world -> {
            try {
                assertion.accept(world);
            } catch (AssertionError | RuntimeException e) {
                var hints = about(world);
                if (!hints.isEmpty()) {
                    e.addSuppressed(new Hints(hints));
                }
                throw e;
            }
        };
    }

    private static List<String> about(Rehearsed world) {
        var runs = world.runs().stream()
                .filter(run -> TROUBLED.contains(run.state()))
                .sorted(Comparator.comparingInt(run -> TROUBLED.indexOf(run.state())))
                .map(run -> describe(run, world.transcript()));
        return Stream.concat(world.transcript().unpaid().stream(), runs).toList();
    }

    private static String describe(RunRecord run, Transcript transcript) {
        var state = switch (run.state()) {
            case FAILED -> "has failed";
            case REFUSED -> "was refused";
            case RETRYING ->
                (transcript.hasBegunUndo(run.id()) ? "is stuck in an undo, which is" : "is") + " retried at "
                        + run.dueAt();
            default -> "is " + run.state().word();
        };
        var error =
                run.error() instanceof Outcome.Refused refused ? ": " + refused.code() + " " + refused.detail() : "";
        return Transcript.nameOf(run) + " about '" + run.subject() + "' " + state + error;
    }
}

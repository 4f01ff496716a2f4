package kontor.kernel.run;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.entity.TransactionPart;
import kontor.kernel.message.Outcome.Refused;
import kontor.sdk.spi.Code;

/**
 * Selects the reads that a manual retry of an ended run repeats: all those after its last effect. Earlier reads led to
 * that effect, and stay. Steps cannot be deleted, so each is replaced by a step that a replay ignores.
 */
public final class Rereading {
    private Rereading() {}

    /** Returns the replacements of the steps that are to be repeated. */
    public static List<StepRecord> forget(List<StepRecord> steps, Instant now) {
        var forgotten = new ArrayList<StepRecord>();
        for (var step : steps.reversed()) {
            if (!isWithoutEffect(step)) {
                break;
            }
            if (!StepKind.DISCARDED.is(step)) {
                forgotten.add(StepKind.discarded(step, now));
            }
            // It may have had its effect, so the reads that led to it stay, and with them its place and key.
            if (step.hasGivenUp()) {
                break;
            }
        }
        return forgotten.reversed();
    }

    private static boolean isWithoutEffect(StepRecord step) {
        return switch (StepKind.of(step).repeated()) {
            case ALWAYS -> true;
            case IF_REFUSED -> step.outcome() instanceof Refused || isConsistentRead(step);
            case IF_STORE_REFUSED -> step.outcome() instanceof Refused refused && Code.Area.STORE.has(refused.code());
            case NEVER -> false;
        };
    }

    private static boolean isConsistentRead(StepRecord step) {
        return StepKind.TRANSACTION.is(step)
                && step.request().isArray()
                && TransactionPart.in(step.request()).stream()
                        .allMatch(part -> part.kind() == TransactionPart.Kind.REQUIRE);
    }
}

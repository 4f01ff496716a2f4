package kontor.kernel.shard;

import java.util.Set;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Model;
import kontor.kernel.port.KnownPauses;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.WriteRule;
import kontor.kernel.webhook.SubscriptionRules;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;

/**
 * The rules that a paused node holds: all but the two that carry out a person's changes to entities and subscriptions.
 * Those call nothing outside, and the runs that they cause are held. Internal to the runtime.
 */
public final class PausedRules {
    private static final Set<String> RUNNING = Set.of(WriteRule.NAME, SubscriptionRules.PREFIX + "manage");

    /** Its key is stored nowhere, so a run that stopped halfway could not give it to its caller. */
    private static final String INDIVISIBLE = "BuiltIn.Keys.generateKey";

    private static final Refused NOTE = new Refused(
            Code.RULE_PAUSED,
            "its rule was paused, or its node could not read the pauses; it continues when that is over");

    private PausedRules() {}

    /** Returns a queued run with the note that lists show. Earlier versions take it to mean that the run has left no step in doubt. */
    @ApiStatus.Internal
    public static RunRecord noted(RunRecord run) {
        return run.wasInterrupted() ? run : run.withError(NOTE);
    }

    /** Whether a rule can be paused. */
    public static boolean holds(String rule) {
        return !RUNNING.contains(rule);
    }

    /** Whether an executing run may take no further step, because its rule is paused or may be. */
    public static boolean stops(KnownPauses known, Model model, String rule) {
        return ((known.isStale() && holds(rule)) || known.rules().holds(model.firstNameOf(rule)))
                && !rule.equals(INDIVISIBLE);
    }

    /** Whether a paused node carries out the messages of a type. */
    public static boolean carriesOut(Model model, String type) {
        var rule = model.answering(type);
        return rule != null && !holds(rule.name());
    }
}

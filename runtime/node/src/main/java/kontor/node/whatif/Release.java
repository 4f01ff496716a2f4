package kontor.node.whatif;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import kontor.kernel.lint.OutsideCall;
import kontor.kernel.model.Model;
import kontor.kernel.provision.Settings;

/**
 * The code that runs in a copy.
 *
 * @param model its nouns, verbs and rules
 * @param settings the settings for the runs that have recorded none
 * @param kept loads an earlier release by its id; empty if its runs cannot be continued
 * @param outsideReads by rule, a call that reads a file, the environment or a property outside a step; no fence stops those
 */
public record Release(
        Model model, Settings settings, Function<String, Optional<Model>> kept, Map<String, String> outsideReads) {
    public Release(Model model, Settings settings, Function<String, Optional<Model>> kept) {
        this(model, settings, kept, Map.of());
    }

    /** Returns this release with the reads among the calls that its rules make outside a step. */
    public Release calling(List<OutsideCall> calls) {
        var reads = new HashMap<String, String>();
        for (var call : calls) {
            if (call.rule() != null && call.reach() != null && !call.reach().hasEffect() && !call.inLibrary()) {
                reads.putIfAbsent(call.rule(), call.located());
            }
        }
        return new Release(model, settings, kept, reads);
    }
}

package kontor.kernel.lint;

import kontor.kernel.model.RuleModel;
import kontor.sdk.Rule.Guarantee;
import org.jspecify.annotations.Nullable;

/**
 * A warning about the code of a rule.
 *
 * @param remedy the guarantee that makes this code right; null if there is none
 */
record Caveat(String warning, @Nullable Guarantee remedy) {
    boolean concerns(RuleModel rule) {
        return remedy == null || !rule.hasChosen(remedy);
    }
}

package kontor.kernel.model;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** The facts about the code of rules that decide whether a run may follow another release. Rules have their current names. */
@ApiStatus.Internal
public interface RuleAnalysis {
    /** That of a model that was built without class files. */
    RuleAnalysis NONE = new RuleAnalysis() {};

    default DataUse dataOf(String rule) {
        return DataUse.NONE;
    }

    /** Returns a hash of each body that a rule has for steps of this name, in the order of its code. */
    default List<String> bodiesOf(String rule, String step) {
        return List.of();
    }
}

package kontor.kernel.model;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** What a replay needs to know about the class files of its rule. Rules have their current names. */
@ApiStatus.Internal
public interface RuleAnalysis {
    /** That of a model that was built without class files. */
    RuleAnalysis NONE = new RuleAnalysis() {};

    default DataUse dataOf(String rule) {
        return DataUse.NONE;
    }

    /** Returns the file of a class that the rules can see, or null if it is not available. */
    default byte @Nullable [] classFile(Class<?> type) {
        return null;
    }

    /** Returns a hash of each body that a rule has for steps of this name, in the order of its code. */
    default List<String> bodiesOf(String rule, String step) {
        return List.of();
    }
}

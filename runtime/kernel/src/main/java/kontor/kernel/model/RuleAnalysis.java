package kontor.kernel.model;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Optional;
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

    default DerivedFields derivedBy(String rule) {
        return DerivedFields.NONE;
    }

    /** What a rule does with a secret outside the bodies of its steps. Each may include those before it. */
    enum SecretUse {
        NONE,
        /** Passes it to the constructor of its reply. */
        REPLIED,
        /** Holds it in a variable that bodies capture. */
        CAPTURED,
        /** Compares it with null. */
        TESTED,
        /** Anything else. */
        COMPUTED
    }

    default SecretUse useOf(String rule, SecretParts.Part secret) {
        return SecretUse.NONE;
    }

    /** Whether the body of a step can read a secret from its holder. */
    default boolean reads(Object body, SecretParts.Part secret) {
        return false;
    }

    /** Returns the text of a template's file in the release, or null if it has none. */
    default @Nullable String template(String file) {
        return null;
    }

    /** Returns a hash of the constants in a rule's code and in the initialisers of the fields that it reads, which its fingerprint lacks. */
    default String constantsOf(String rule) {
        return "";
    }

    /** Whether a run certainly takes a step of this name only once. */
    default boolean takesOnce(String rule, String step) {
        return false;
    }

    /** Whether a rule may read the time after a command, or in a branch or row. */
    default boolean mayReadTimeAfterWait(String rule) {
        return false;
    }

    /** Whether a branch of a rule may register a compensation. */
    default boolean mayUndoInBranch(String rule) {
        return true;
    }

    /** The code of a lambda, with a fingerprint of all code that helps it to pick an element, and the fields from which it may pick one. */
    record Lambda(Sketch sketch, @Nullable String choice, List<Field> tables) {}

    /** Returns the code of a business's lambda or anonymous class; empty if it cannot be found. */
    default Optional<Lambda> codeOf(Object lambda) {
        return Optional.empty();
    }

    /** Returns the bodies that a rule has for steps of this name. Its other lambdas have the empty name. */
    default List<Sketch> bodiesOf(String rule, String step) {
        return List.of();
    }
}

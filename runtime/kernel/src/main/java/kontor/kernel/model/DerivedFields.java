package kontor.kernel.model;

import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * The fields that a rule sets to a value which it has computed from the same field. They are named like {@code Debtor.owed}.
 *
 * @param fromEarlier those whose value may not be from the entity's last read: it is from a message or a branch, or from before an effect after
 *     which the rule has read again
 */
@ApiStatus.Internal
public record DerivedFields(Set<String> all, Set<String> fromEarlier) {
    public static final DerivedFields NONE = new DerivedFields(Set.of(), Set.of());
}

package kontor.kernel.port;

import java.util.Set;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Says that no message up to a place in the log ends any of some waits. Losing it only costs time.
 *
 * @param cursor that place; null for the start of the log
 * @param waits the hashes of those waits
 */
@ApiStatus.Internal
public record SearchMark(@Nullable String cursor, Set<String> waits) {
    public static final SearchMark NONE = new SearchMark(null, Set.of());
}

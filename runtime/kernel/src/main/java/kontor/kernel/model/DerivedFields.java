package kontor.kernel.model;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * The stored values from which a rule computes what it writes and sends. Fields are named like {@code Debtor.owed}.
 *
 * @param all the fields that it sets to a value which it has computed from the same field
 * @param fromEarlier those whose value may not be from the entity's last read: it is from a message or a branch, or from before an effect after
 *     which the rule has read again
 * @param totals the fields that it sets to a value which it has computed from many rows
 * @param carried the fields that it sets from a message or the answer to a command, without reading them itself
 * @param passed the fields, and the nouns of the whole entities, that it puts into a message or its answer, with {@link #RELAYED} for a
 *     part of another message. Each has whether it may be from an earlier read than the last
 */
@ApiStatus.Internal
public record DerivedFields(
        Set<String> all,
        Set<String> fromEarlier,
        Map<String, Set<Total>> totals,
        Set<String> carried,
        Map<String, Boolean> passed) {
    public static final DerivedFields NONE = new DerivedFields(Set.of(), Set.of(), Map.of(), Set.of(), Map.of());

    public static final String RELAYED = "";

    /** A count, a sum or a similar result of the rows of a noun. */
    public record Total(String noun, Source source) {}

    /** The queries from which a total may come. */
    public enum Source {
        LAST_QUERIES,
        ANY_QUERY,
        BRANCH
    }

    /** Returns one that a scan can fill. */
    public static DerivedFields empty() {
        return new DerivedFields(new HashSet<>(), new HashSet<>(), new HashMap<>(), new HashSet<>(), new HashMap<>());
    }
}

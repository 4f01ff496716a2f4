package kontor.kernel.model;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * The stored values from which a rule computes what it writes and sends. Fields are named like {@code Debtor.owed}.
 *
 * @param all the fields that it sets to a value which it has computed from the same field
 * @param fromEarlier those whose value may not be from the entity's last read: it is from a message or a branch, or from before an effect after
 *     which the rule has read again
 * @param totals the fields that it sets to a value which it has computed from many rows
 * @param carried the fields that it sets from a message or the answer to a command, without reading them itself
 * @param others the fields that it sets to anything but a total, or as part of a whole entity
 * @param passed by verb, what it puts into that message: fields, the nouns of whole entities, totals like {@code Order.#total}, and
 *     {@link #RELAYED}. Each has whether it may be from an earlier read than the last
 */
@ApiStatus.Internal
public record DerivedFields(
        Set<String> all,
        Set<String> fromEarlier,
        Map<String, Set<Total>> totals,
        Set<String> carried,
        Set<String> others,
        Map<String, Map<String, Boolean>> passed) {
    public static final DerivedFields NONE =
            new DerivedFields(Set.of(), Set.of(), Map.of(), Set.of(), Set.of(), Map.of());

    /** A part of a message that the rule has received. */
    public static final String RELAYED = "";

    /** The field of a value that was computed from many rows. */
    public static final String TOTAL = "#total";

    /** The verb of the rule's answer, and that of a message whose verb the code does not show. */
    public static final String ANSWER = "#answer";

    public static final String ANY_VERB = "*";

    /** A count, a sum or a similar result of the rows of a noun. */
    public record Total(String noun, Source source) {}

    /** The queries from which a total may come. */
    public enum Source {
        LAST_QUERIES,
        ANY_QUERY,
        BRANCH
    }

    public Map<String, Boolean> passedIn(String verb) {
        var names = new HashMap<>(passed.getOrDefault(ANY_VERB, Map.of()));
        names.putAll(passed.getOrDefault(verb, Map.of()));
        return names;
    }

    /** Whether it passes anything on whose name meets a test. */
    public boolean passes(Predicate<String> name) {
        return passed.values().stream()
                .anyMatch(names -> names.keySet().stream().anyMatch(name));
    }

    /** Whether a field is computed from the last read of its entity, in at least one place. */
    public boolean isFromLastRead(String field) {
        return all.contains(field) && !fromEarlier.contains(field);
    }

    /** Whether all the rule's writes of a field are totals, and none is computed from the field itself. */
    public boolean isOnlyTotal(String field) {
        return totals.containsKey(field) && !all.contains(field) && !others.contains(field);
    }

    /** Returns one that a scan can fill. */
    public static DerivedFields empty() {
        return new DerivedFields(
                new HashSet<>(), new HashSet<>(), new HashMap<>(), new HashSet<>(), new HashSet<>(), new HashMap<>());
    }
}

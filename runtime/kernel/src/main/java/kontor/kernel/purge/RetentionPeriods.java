package kontor.kernel.purge;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import kontor.kernel.model.NounModel;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The retention periods that operators have set, by the first name of a noun or rule. Only that of a rule has a dot.
 *
 * @param purged the nouns that may have tombstones although they have no period
 */
@ApiStatus.Internal
public record RetentionPeriods(Map<String, Setting> byName, Set<String> purged) {
    public static final RetentionPeriods NONE = new RetentionPeriods(Map.of(), Set.of());

    /** A period, and who has set it. A null period has restored the default. */
    public record Setting(@Nullable Duration keep, @Nullable String by, Instant at) {}

    public @Nullable Duration of(String firstName) {
        return byName.get(firstName) instanceof Setting setting ? setting.keep() : null;
    }

    public Map<String, Duration> ofRules() {
        var rules = new TreeMap<String, Duration>();
        byName.forEach((name, setting) -> {
            if (name.contains(".") && setting.keep() instanceof Duration keep) {
                rules.put(name, keep);
            }
        });
        return rules;
    }

    public RetentionPeriods with(String firstName, Setting setting) {
        var next = new TreeMap<>(byName);
        next.put(firstName, setting);
        return new RetentionPeriods(next, purged);
    }

    /** Whether entities of a noun may have been purged or have expired, at any time. */
    public boolean mayHaveRemoved(NounModel noun) {
        return byName.containsKey(noun.firstName()) || purged.contains(noun.firstName());
    }

    public RetentionPeriods afterPurgeOf(NounModel noun) {
        var next = new TreeSet<>(purged);
        next.add(noun.firstName());
        return new RetentionPeriods(byName, next);
    }
}

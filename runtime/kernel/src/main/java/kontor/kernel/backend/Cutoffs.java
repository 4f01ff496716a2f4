package kontor.kernel.backend;

import static kontor.kernel.port.Futures.await;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.PrunePlan;
import kontor.kernel.port.Store;
import kontor.kernel.run.Retention;
import org.jetbrains.annotations.ApiStatus;

/**
 * The times before which runs must have ended in order to be deleted.
 *
 * @param byRule those of the rules with a period of their own, by their first names
 */
@ApiStatus.Internal
public record Cutoffs(Instant usual, Map<String, Instant> byRule) {
    public static Cutoffs at(Instant now, Duration usual, Map<String, Duration> byRule) {
        return new Cutoffs(
                now.minus(usual),
                byRule.entrySet().stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, one -> now.minus(one.getValue()))));
    }

    private List<Instant> all() {
        return Stream.concat(Stream.of(usual), byRule.values().stream()).toList();
    }

    Instant latest() {
        return Collections.max(all());
    }

    Instant earliest() {
        return Collections.min(all());
    }

    Instant ofRule(Model model, String rule) {
        return byRule.isEmpty() ? usual : byRule.getOrDefault(model.firstNameOf(rule), usual);
    }

    /** Returns the time from which no message of a type is worth a look. Ticks and pages may be of any rule. */
    Instant ofType(Model model, String type) {
        if (byRule.isEmpty() || type.equals(Names.TICK) || type.equals(Names.PAGE)) {
            return latest();
        }
        return model.rulesFor(type).stream()
                .map(RuleModel::name)
                .filter(rule -> !rule.equals(Names.FORWARD_RULE))
                .map(rule -> ofRule(model, rule))
                .min(Comparator.naturalOrder())
                .orElse(usual);
    }

    /** Whether each run of a message has had its own period. The store checks only the shortest. Blocks. */
    boolean allow(Store store, Model model, PrunePlan.Old message) {
        return byRule.isEmpty()
                || await(store.message(message.source(), message.id())).stream()
                        .flatMap(logged -> logged.runs().stream())
                        .filter(run -> ofRule(model, run.rule()).isBefore(latest()))
                        .flatMap(run -> await(store.parked(run.id(), -1)).stream())
                        .allMatch(found -> Retention.isOver(
                                found.run(), ofRule(model, found.run().rule())));
    }
}

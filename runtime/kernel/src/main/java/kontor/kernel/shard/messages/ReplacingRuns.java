package kontor.kernel.shard.messages;

import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.flow.FlowRow.Cancellable;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.Retention;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.core.ShardContext;
import kontor.kernel.shard.scheduling.Dispatcher;
import kontor.kernel.shard.scheduling.TurnOrder;
import org.jspecify.annotations.Nullable;

/**
 * Holds a new run back until the cancelled runs that it replaces have compensated: those of its rule and subject, and their continuations. A
 * compensation may need later messages about the subject, so these pass the new run. The rows of {@link CancellableRuns} restore all this after a crash.
 */
final class ReplacingRuns {
    private final ShardContext context;
    private final TurnOrder order;
    private final Dispatcher dispatcher;

    /** By subject and by run. */
    private final Map<String, Map<String, Cancellable>> cancelled = new HashMap<>();

    private final Map<String, Map<String, Cancellable>> held = new HashMap<>();

    ReplacingRuns(ShardContext context, TurnOrder order, Dispatcher dispatcher) {
        this.order = order;
        this.context = context;
        this.dispatcher = dispatcher;
    }

    void cancelled(Cancellable row) {
        put(cancelled, row);
    }

    /** Takes a run that has not begun, and has no place yet. */
    void opened(Cancellable row, Out out) {
        if (replacedBy(row) instanceof String run) {
            put(held, row);
            dispatcher.holdBack(row.run(), run, out);
        }
    }

    /** Takes a run that has ended, and owes no compensation. */
    void ended(Cancellable row, Out out) {
        if (remove(held, row)) {
            order.forgetHold(row.run());
        }
        if (remove(cancelled, row)) {
            for (var waiting :
                    List.copyOf(held.getOrDefault(row.subject(), Map.of()).values())) {
                // One that was cancelled meanwhile must not begin.
                if (!cancelled.getOrDefault(row.subject(), Map.of()).containsKey(waiting.run())) {
                    review(waiting, out);
                }
            }
        }
    }

    private void review(Cancellable waiting, Out out) {
        var behind = replacedBy(waiting);
        if (behind == null) {
            remove(held, waiting);
        }
        dispatcher.holdBack(waiting.run(), behind, out);
    }

    private @Nullable String replacedBy(Cancellable row) {
        var earlier = cancelled.get(row.subject());
        if (earlier == null
                || !(context.model().rule(row.rule()) instanceof RuleModel rule)
                || rule.flow().collect() != null) {
            return null;
        }
        return earlier.values().stream()
                .filter(one -> one.number() < row.number() && isOf(rule, one) && !isExpired(one, context.now()))
                .map(Cancellable::run)
                .findFirst()
                .orElse(null);
    }

    private boolean isOf(RuleModel rule, Cancellable row) {
        var model = context.model();
        return model.firstNameOf(row.rule()).equals(model.firstNameOf(rule.name()))
                || row.inherited().stream()
                        .map(model.lexicon()::currentName)
                        .anyMatch(rule.flow().openRuns().cancelledBy()::contains);
    }

    /** Whether retention may have deleted its failed run. */
    static boolean isExpired(Cancellable row, Instant now) {
        return row.failedAt() != null && row.failedAt().plus(Retention.FAILED).isBefore(now);
    }

    static void put(Map<String, Map<String, Cancellable>> bySubject, Cancellable row) {
        bySubject
                .computeIfAbsent(row.subject(), _ -> LinkedHashMap.newLinkedHashMap(1))
                .put(row.run(), row);
    }

    static boolean remove(Map<String, Map<String, Cancellable>> bySubject, Cancellable row) {
        var rows = bySubject.get(row.subject());
        boolean had = rows != null && rows.remove(row.run()) != null;
        bySubject.remove(row.subject(), Map.of());
        return had;
    }
}

package kontor.kernel.shard.gates;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Stream;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.GateId;
import kontor.kernel.flow.Pass;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.Handover;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import org.jspecify.annotations.Nullable;

/** The queued runs whose events may still join the run that has their turn, by that turn and in the order of their arrival. */
final class JoiningRuns {
    private final Map<GateId, SequencedMap<String, Pass>> byTurn = new HashMap<>();
    private final Map<GateId, List<FlowRow.Overtaking>> overtaking = new HashMap<>();

    private static @Nullable String messageOf(@Nullable Pass pass) {
        return pass != null
                        && pass.terms().entry() == Pass.Entry.JOINS
                        && pass.status() == Pass.Status.QUEUED
                        && pass.held() == 0
                        && pass.terms().item() != null
                ? pass.terms().item().id()
                : null;
    }

    private static GateId turnOf(Pass pass) {
        return pass.route().getFirst().gate();
    }

    private static Instant acceptedOf(Pass pass) {
        return Objects.requireNonNull(pass.terms().item()).accepted();
    }

    /** Follows a change of a pass. Either is null if the run has none. */
    void moved(@Nullable Pass before, @Nullable Pass after, Out out) {
        if (after != null && messageOf(after) != null) {
            add(after);
        } else if (before != null
                && messageOf(before) instanceof String message
                && byTurn.get(turnOf(before)) instanceof SequencedMap<String, Pass> queued) {
            queued.computeIfPresent(message, (_, known) -> known.run().equals(before.run()) ? null : known);
            if (queued.isEmpty()) {
                byTurn.remove(turnOf(before));
            }
            dropRows(
                    turnOf(before),
                    queued.isEmpty()
                            ? Instant.MAX
                            : acceptedOf(queued.firstEntry().getValue()),
                    out);
        }
    }

    private void add(Pass pass) {
        byTurn.computeIfAbsent(turnOf(pass), _ -> new LinkedHashMap<>())
                .putIfAbsent(Objects.requireNonNull(messageOf(pass)), pass);
    }

    private void dropRows(GateId turn, Instant before, Out out) {
        overtaking.computeIfPresent(turn, (_, rows) -> {
            rows.stream()
                    .filter(row -> row.accepted().isBefore(before))
                    .forEach(row -> out.event(new ShardEvent.FlowMoved(row.name(), null)));
            rows.removeIf(row -> row.accepted().isBefore(before));
            return rows.isEmpty() ? null : rows;
        });
    }

    /** Takes the stored rows. */
    void recover(List<FlowRow> rows) {
        rows.stream()
                .flatMap(row -> row instanceof Pass pass && messageOf(pass) != null ? Stream.of(pass) : Stream.empty())
                .sorted(Comparator.comparing(JoiningRuns::acceptedOf))
                .forEach(this::add);
        for (var row : rows) {
            if (row instanceof FlowRow.Overtaking one) {
                overtaking.computeIfAbsent(one.turn(), _ -> new ArrayList<>()).add(one);
            }
        }
    }

    /** Returns the queued run of a message that the holder of a turn has received; null if there is none. */
    @Nullable
    Pass received(GateId turn, String message, Model model, Out out) {
        var queued = byTurn.get(turn);
        var pass = queued == null ? null : queued.get(message);
        // After a recovery, the order of equal stamps is unknown.
        if (queued != null
                && pass != null
                && queued.values().stream()
                        .limit(2)
                        .anyMatch(other -> !other.run().equals(pass.run())
                                && !acceptedOf(other).isAfter(acceptedOf(pass)))) {
            var type = model.rule(pass.rule()) instanceof RuleModel rule
                            && rule.listens() instanceof RuleModel.Listens.To to
                    ? to.type()
                    : "";
            var row = new FlowRow.Overtaking(turn, pass.run(), message, type, acceptedOf(pass));
            overtaking.computeIfAbsent(turn, _ -> new ArrayList<>()).add(row);
            out.event(new ShardEvent.FlowMoved(row.name(), row));
        }
        return pass;
    }

    /** Tells a run that gets its turn which later events have joined its predecessors. */
    void admitted(Pass pass, Instant now, Out out) {
        if (messageOf(pass) != null && overtaking.get(turnOf(pass)) instanceof List<FlowRow.Overtaking> rows) {
            var taken = rows.stream()
                    .map(row -> new Handover.Taken(row.message(), row.type(), row.accepted(), ""))
                    .toList();
            out.event(new ShardEvent.Stepped(
                    pass.run(), List.of(new Handover(null, false, List.of(), taken, List.of()).asFirstStep(now))));
        }
    }
}

package kontor.kernel.shard.gates;

import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.flow.FlowFigures;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.flow.Gates;
import kontor.kernel.flow.Pass;
import kontor.kernel.flow.Pass.Status;
import kontor.kernel.flow.Stage;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.ShardContext;
import org.jspecify.annotations.Nullable;

/**
 * The passes of a shard's runs, which take permits at gates and give them back. A pass, the run's state and the signal
 * to the gate always change in one record, so no crash can separate them.
 */
public final class PassTable {
    private final ShardContext context;
    private final Outbox outbox;
    private final Gates gates;
    private final AdmittedRuns admitted;
    private final Askers askers;
    private final Map<String, Pass> passes = new LinkedHashMap<>();
    private final Map<String, Long> queued = new HashMap<>();
    private final JoiningRuns joining = new JoiningRuns();

    public PassTable(ShardContext context, Outbox outbox, Gates gates, AdmittedRuns admitted, Askers askers) {
        this.context = context;
        this.outbox = outbox;
        this.gates = gates;
        this.admitted = admitted;
        this.askers = askers;
    }

    void recover(Pass pass) {
        passes.put(pass.run(), pass);
        count(pass, 1);
        if (pass.status() == Status.ADMITTED || pass.ends()) {
            admitted.add(pass.run(), pass.ends());
        }
    }

    JoiningRuns joining() {
        return joining;
    }

    boolean isEmpty() {
        return passes.isEmpty();
    }

    public List<Pass> all() {
        return List.copyOf(passes.values());
    }

    public boolean has(String run) {
        return !passes.isEmpty() && passes.containsKey(run);
    }

    @Nullable
    public Pass of(String run) {
        return passes.isEmpty() ? null : passes.get(run);
    }

    /** Returns null if the run was cancelled: its {@code Leave} is then on the way to the gate. */
    @Nullable
    Pass queuedPass(String run) {
        var pass = passes.get(run);
        return pass != null && pass.status() == Status.QUEUED ? pass : null;
    }

    // --- taking permits

    /**
     * Takes the permits that are free on this shard, and requests the next one. The caller saves a pass that has all
     * its permits.
     */
    Pass advance(Pass from, Instant now, Out out) {
        if (from.status() == Status.ENDING) {
            return due(from, out);
        }
        var pass = from;
        while (pass.held() < pass.route().size()) {
            var request = pass.request(context.shard());
            int owner = request.stage().gate().shard(context.shards());
            if (owner != context.shard() || !gates.tryEnter(request, context.model(), now, host(now, out))) {
                save(pass, out);
                outbox.signal(owner, new GateSignal.Enter(request), now, out);
                return pass;
            }
            pass = pass.advanced();
        }
        return pass.in(Status.ADMITTED);
    }

    void next(Pass from, Instant now, Out out) {
        var pass = advance(from, now, out);
        if (pass.status() == Status.ADMITTED) {
            due(pass, out);
        }
    }

    /** Saves the pass of a run that is to be read from the store. */
    Pass due(Pass pass, Out out) {
        save(pass, out);
        admitted.add(pass.run(), pass.ends());
        return pass;
    }

    // --- giving permits back

    void release(Pass pass, List<Stage> except, boolean used, Instant now, Out out) {
        for (var stage : pass.entered()) {
            if (!except.contains(stage)) {
                outbox.signal(
                        stage.gate().shard(context.shards()),
                        new GateSignal.Leave(stage.gate(), pass.run(), used),
                        now,
                        out);
            }
        }
    }

    /** Takes the turn from a run that ends, and returns the signal that releases it; null if the run has none. */
    GateSignal.@Nullable Leave takeTurn(String run) {
        var pass = passes.get(run);
        if (pass == null || !pass.holdsTurn()) {
            return null;
        }
        passes.put(run, pass.withoutTurn());
        return new GateSignal.Leave(pass.route().getFirst().gate(), run, false);
    }

    public void release(GateSignal.Leave turn, Instant now, Out out) {
        outbox.signal(turn.gate().shard(context.shards()), turn, now, out);
    }

    /** Drops the pass of a member of a batch. Its gate has let it go when the batch closed. */
    public void discard(String run, Instant now, Out out) {
        var pass = passes.get(run);
        if (pass != null) {
            drop(pass.holding(List.of(), Status.SUSPENDED), now, out);
        }
    }

    void drop(Pass pass, Instant now, Out out) {
        release(pass, List.of(), false, now, out);
        askers.remove(pass.run());
        var before = passes.remove(pass.run());
        count(before, -1);
        joining.moved(before, null, out);
        out.event(new ShardEvent.FlowMoved(pass.name(), null));
    }

    // --- storing

    void save(Pass pass, Out out) {
        var before = passes.put(pass.run(), pass);
        count(before, -1);
        joining.moved(before, pass, out);
        count(pass, 1);
        out.event(new ShardEvent.FlowMoved(pass.name(), pass));
    }

    private void count(@Nullable Pass pass, long change) {
        if (pass != null && pass.status() == Status.QUEUED) {
            queued.merge(pass.rule(), change, (was, more) -> was + more == 0 ? null : was + more);
        }
    }

    /** Returns the shard as its gates see it. */
    public Gates.Host host(Instant now, Out out) {
        return new Gates.Host() {
            @Override
            public void store(String name, @Nullable FlowRow row) {
                out.event(new ShardEvent.FlowMoved(name, row));
            }

            @Override
            public void send(int shard, GateSignal signal) {
                outbox.signal(shard, signal, now, out);
            }
        };
    }

    // --- metrics

    /** How many of this shard's runs wait at a gate, by rule. */
    public Map<String, Long> queued() {
        return Map.copyOf(queued);
    }

    public FlowFigures figures() {
        var rules = queued.entrySet().stream()
                .map(entry -> new FlowFigures.RuleCount(entry.getKey(), entry.getValue()))
                .toList();
        return new FlowFigures(gates.figures(), rules, true);
    }
}

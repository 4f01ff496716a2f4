package kontor.kernel.shard.children;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.Names;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.Translation;
import kontor.kernel.model.VerbModel;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store;
import kontor.kernel.run.Cancellations;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.core.LoadedRun;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.PendingReads;
import kontor.kernel.shard.core.ShardContext;

/**
 * Passes a cancellation on to the command for whose answer a run waits. Only the store knows the run of that command, so the request is stored until it has
 * been looked up. Built-in commands, such as a payment, always finish.
 */
public final class UnwantedCommands {
    /** Begins the key under which the runs of a command are read. */
    public static final String KEY = "command ";

    private final ShardContext context;
    private final Outbox outbox;
    private final PendingReads reads;
    private final Map<String, GateSignal.CancelCommand> open = new HashMap<>();

    public UnwantedCommands(ShardContext context, Outbox outbox, PendingReads reads) {
        this.context = context;
        this.outbox = outbox;
        this.reads = reads;
    }

    // --- at the sender

    /** Cancels the open command of a run, if its cancellation extends to that. A repetition does no harm. */
    public void cancelFor(LoadedRun loaded, Instant now, Out out) {
        var ask = loaded.unwantedCommand();
        if (ask != null && context.model().verb(ask.target()) instanceof VerbModel verb) {
            var subject = verb.subjectOf(Translation.value(verb.shape(), ask.request()));
            var operation = new OperationRecord(Operation.UNDO, Cancellations.ofCommands(loaded.run), now);
            outbox.signal(
                    subject == null ? context.shard() : Ids.shard(subject, context.shards()),
                    new GateSignal.CancelCommand(loaded.run.id() + "." + ask.index(), operation),
                    now,
                    out);
        }
    }

    // --- at the command

    public void recover(List<FlowRow> rows, Out out) {
        for (var row : rows) {
            if (row instanceof FlowRow.UnwantedCommand unwanted) {
                look(unwanted, out);
            }
        }
    }

    public void arrived(GateSignal.CancelCommand signal, Out out) {
        var row = new FlowRow.UnwantedCommand(signal);
        out.event(new ShardEvent.FlowMoved(row.name(), row));
        look(row, out);
    }

    private void look(FlowRow.UnwantedCommand row, Out out) {
        open.put(KEY + row.signal().message(), row.signal());
        reads.request(KEY + row.signal().message(), out);
    }

    /** Whether the run of a command's message is the one to cancel. */
    public static boolean isCancelled(Model model, Store.RunBrief run) {
        return !run.state().ended()
                && !run.rule().startsWith(Names.BUILT_IN_RULES)
                && model.rule(run.rule()) instanceof RuleModel rule
                && rule.answers();
    }

    /** Takes those runs. */
    public void read(String key, List<String> runs, Instant now, Out out) {
        if (reads.isCurrent(key, out) && open.remove(key) instanceof GateSignal.CancelCommand signal) {
            out.event(new ShardEvent.FlowMoved(new FlowRow.UnwantedCommand(signal).name(), null));
            runs.forEach(run ->
                    outbox.signal(context.shard(), new GateSignal.Cancel(run, signal.operation(), true), now, out));
        }
    }
}

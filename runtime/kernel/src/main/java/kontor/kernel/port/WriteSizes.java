package kontor.kernel.port;

import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import kontor.kernel.entity.Stored;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.Notice;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.TransactionSignal;
import kontor.kernel.model.Sizes;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import org.jspecify.annotations.Nullable;

/** Estimates the bytes of writes and their parts, without serializing them. */
public final class WriteSizes {
    private static final int MESSAGE = 400;
    private static final int RUN = 400;
    private static final int STEP = 200;
    private static final int ENTITY = 500;
    private static final int WAIT = 300;
    private static final int EVENT = 60;
    private static final int FLOW_ROW = 800;

    private WriteSizes() {}

    /** The approximate bytes of a write. */
    public static long of(Write write) {
        return switch (write) {
            case Stored stored -> {
                long sum = ENTITY
                        + Sizes.of(stored.event().change())
                        + Sizes.of(stored.after().state());
                for (var caused : stored.caused()) {
                    sum += message(caused.message());
                }
                yield sum;
            }
            case ShardRecord record -> EVENT + record.eventBytes();
            default -> write.estimatedBytes();
        };
    }

    /** The bytes of an event of a shard. */
    public static long event(ShardEvent event) {
        return EVENT
                + switch (event) {
                    case ShardEvent.Accepted(var message, var runs) -> message(message) + runs(runs);
                    case ShardEvent.EntityWritten(var stored) -> of(stored);
                    case ShardEvent.Dispatched(var _, var _, var runs) -> runs(runs);
                    case ShardEvent.Posted(int _, long _, var envelope) -> envelope(envelope);
                    case ShardEvent.Delayed(var message, var _) -> message(message);
                    case ShardEvent.Stepped(var _, var steps) -> sum(steps, WriteSizes::step);
                    case ShardEvent.Answered(var _, int _, var outcome, var _) -> outcome(outcome);
                    case ShardEvent.Moved(var run) -> run(run);
                    case ShardEvent.FlowMoved(var _, var row) -> flowRow(row);
                    case ShardEvent.EachMoved(var _, int _, var state) ->
                        state == null
                                ? 0
                                : Sizes.of(state.where())
                                        + 6L * state.inFlight().size();
                    case ShardEvent.Awaiting wait -> waitFor(wait.equals());
                    case ShardEvent.WaitFiled filed -> filed.bytes();
                    case ShardEvent.Taken _,
                            ShardEvent.Delivered _,
                            ShardEvent.Undelayed _,
                            ShardEvent.Cancelling _,
                            ShardEvent.AwaitingOver _,
                            ShardEvent.Ticked _,
                            ShardEvent.Scheduled _,
                            ShardEvent.Skipped _,
                            ShardEvent.Paused _ -> EVENT;
                };
    }

    private static long flowRow(@Nullable FlowRow row) {
        return switch (row) {
            case null -> 0;
            case Notice notice -> EVENT + notice.signal().bytes();
            case TransactionRow.Reservation one ->
                FLOW_ROW + (one.change() == null ? 0 : Sizes.of(one.change().state()));
            case TransactionRow.Committing(var signal) -> signal(signal);
            default -> FLOW_ROW;
        };
    }

    private static long signal(TransactionSignal signal) {
        var links =
                signal instanceof TransactionSignal.Commit commit ? commit.links() : List.<TransactionSignal.Link>of();
        return STEP
                + sum(
                        links,
                        link -> STEP
                                + Sizes.ofText(link.event().id())
                                + Sizes.ofText(link.next().id()));
    }

    /** The bytes of an envelope. */
    public static long envelope(Envelope envelope) {
        return switch (envelope) {
            case Envelope.Sent(var message, var _) -> message(message);
            case Envelope.Reply(var _, int _, var outcome) -> outcome(outcome);
            case Envelope.Flow(var signal) -> signal.bytes();
            case Envelope.PageDone done ->
                EVENT + (done.branch() == null ? 0 : outcome(done.branch().outcome()));
            case Envelope.PageCancelled _ -> EVENT;
            case Envelope.Transaction(var signal) -> signal(signal);
        };
    }

    /** The bytes of a message. */
    public static long message(Message message) {
        return MESSAGE + Sizes.ofText(message.id()) + Sizes.ofText(message.subject()) + Sizes.of(message.data());
    }

    /** The bytes of a wait with these entries. */
    public static long waitFor(Map<String, String> wanted) {
        return WAIT
                + wanted.entrySet().stream()
                        .mapToLong(entry -> Sizes.ofText(entry.getKey()) + Sizes.ofText(entry.getValue()))
                        .sum();
    }

    private static long runs(List<RunRecord> runs) {
        return sum(runs, WriteSizes::run);
    }

    private static <T> long sum(List<T> parts, ToLongFunction<T> size) {
        long sum = 0;
        for (var part : parts) {
            sum += size.applyAsLong(part);
        }
        return sum;
    }

    private static long run(RunRecord run) {
        return RUN + Sizes.of(run.result()) + outcome(run.error());
    }

    /** The bytes of a step. */
    public static long step(StepRecord step) {
        return STEP + Sizes.of(step.request()) + outcome(step.outcome());
    }

    /** The bytes of an outcome, or 0 without one. */
    public static long outcome(@Nullable Outcome outcome) {
        return switch (outcome) {
            case null -> 0;
            case Outcome.Done(var value) -> Sizes.of(value);
            case Outcome.Refused(var code, var detail, var trace) ->
                code.length() + Sizes.ofText(detail) + (trace == null ? 0 : Sizes.ofText(trace));
        };
    }
}

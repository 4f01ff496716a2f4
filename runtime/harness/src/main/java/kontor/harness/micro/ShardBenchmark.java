package kontor.harness.micro;

import java.time.Instant;
import java.util.List;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Progress;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardMachine;
import kontor.kernel.shard.ShardSnapshot;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** The decisions of a shard, without its store and without a rule's body. */
@State(Scope.Thread)
public class ShardBenchmark {
    private static final Progress NO_STEPS = new Progress(List.of(), List.of());

    private final Message track = Admission.admit(Fixtures.MODEL, Fixtures.inbound("m", "k17"));
    private final End answer = new End.Returned(Json.of(1));
    private final ShardMachine machine = new ShardMachine(
            new ShardMachine.Settings(0, 1, 5_000, 100, 4), Fixtures.MODEL, ShardSnapshot.empty(0), () -> 0);
    private long messages;

    /** A new message is accepted, its run starts and ends, and its caller is answered. */
    @Benchmark
    public Out acceptAndFinish() {
        var now = Fixtures.NOW.plusMillis(++messages);
        var out = new Out();
        machine.handle(new ShardCommand.Submit(List.of(next(now)), true, new Object()), now, out);
        for (var effect : out.effects()) {
            if (effect instanceof Effect.Start start) {
                machine.handle(
                        new ShardCommand.Finish(start.ticket().run().id(), start.token(), NO_STEPS, answer), now, out);
                return out;
            }
        }
        throw new IllegalStateException("the message has started no run: " + out.effects());
    }

    private Message next(Instant now) {
        return Message.of(
                "m" + messages, track.source(), track.type(), track.subject(), now, track.data(), track.hash());
    }
}

package kontor.kernel.run.step;

import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.message.Message;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.replay.StoreRefusal;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;

/** Looks up the runs of a message that a run has sent, such as a command or the page of a branch. Retention may have deleted them. */
public final class MessageRuns {
    private MessageRuns() {}

    static List<Store.RunBrief> briefs(String message, RunHost host) {
        return StoreRefusal.await(host, host.store().message(Message.RUNS, message))
                .map(Store.LoggedMessage::runs)
                .orElse(List.of());
    }

    public static Stream<ActiveRun> withSteps(String message, RunHost host) {
        return briefs(message, host).stream()
                .flatMap(run -> StoreRefusal.await(host, host.store().parked(run.id())).stream());
    }
}

package kontor.pekko.feed;

import java.util.HashSet;
import java.util.Set;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.ShardSnapshot;

/** The transactions that a shard had committed before it started, and that some shard may not have applied yet. */
public final class RecoveredCommits {
    private final Set<String> decisions = new HashSet<>();

    public RecoveredCommits(ShardSnapshot snapshot) {
        snapshot.flow().stream()
                .filter(TransactionRow.Decision.class::isInstance)
                .forEach(decision -> decisions.add(decision.name()));
    }

    /** Takes a record that is durable. The shard's own changes are readable no earlier, so its memory cannot be asked instead. */
    public void written(ShardRecord record) {
        if (areApplied()) {
            return;
        }
        for (var event : record.events()) {
            if (event instanceof ShardEvent.FlowMoved(var name, var row) && row == null) {
                decisions.remove(name);
            }
        }
    }

    public boolean areApplied() {
        return decisions.isEmpty();
    }
}

package kontor.store.personal;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import kontor.kernel.archive.Archive;
import kontor.kernel.model.NounModel;
import kontor.kernel.run.RunState;
import kontor.sdk.KontorException;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import org.jspecify.annotations.Nullable;

/** Forwards, unchanged, the calls of a store that carry no personal data. */
abstract class ForwardingStore implements JournalStore {
    final JournalStore inner;

    ForwardingStore(JournalStore inner) {
        this.inner = inner;
    }

    @Override
    public boolean owns(int shard, long epoch) {
        return inner.owns(shard, epoch);
    }

    @Override
    public CompletionStage<Boolean> stillOwns(int shard, long epoch) {
        return inner.stillOwns(shard, epoch);
    }

    @Override
    public @Nullable KontorException diskFull() {
        return inner.diskFull();
    }

    @Override
    public CompletionStage<Map<String, Long>> openRuns() {
        return inner.openRuns();
    }

    @Override
    public CompletionStage<Long> lastPosition() {
        return inner.lastPosition();
    }

    @Override
    public CompletionStage<Counted> countRuns(RunState state, @Nullable String rule, int most) {
        return inner.countRuns(state, rule, most);
    }

    @Override
    public CompletionStage<List<ScheduleRow>> schedules() {
        return inner.schedules();
    }

    @Override
    public boolean shared() {
        return inner.shared();
    }

    @Override
    public String kind() {
        return inner.kind();
    }

    @Override
    public Map<String, Double> figures() {
        return inner.figures();
    }

    @Override
    public CompletionStage<Long> prune(Instant before) {
        return inner.prune(before);
    }

    @Override
    public CompletionStage<Long> rebuild(String noun, LongConsumer progress) {
        return inner.rebuild(noun, progress);
    }

    @Override
    public CompletionStage<Void> backup(String file) {
        return inner.backup(file);
    }

    @Override
    public PlainJournal plain() {
        return inner.plain();
    }

    @Override
    public CompletionStage<List<EntityId>> entities(@Nullable EntityId after, int limit) {
        return inner.entities(after, limit);
    }

    @Override
    public CompletionStage<Long> movedPosition(long position, int then, int now) {
        return inner.movedPosition(position, then, now);
    }

    /** Refused, since items would bypass the encryption. */
    @Override
    public Archive archive() {
        return JournalStore.super.archive();
    }

    @Override
    public void showInReports(List<NounModel> nouns) {
        inner.showInReports(nouns);
    }

    @Override
    public void refill(Instant after) {
        inner.refill(after);
    }

    @Override
    public List<String> databaseIds() {
        return inner.databaseIds();
    }

    @Override
    public CompletionStage<String> copiedAt() {
        return inner.copiedAt();
    }

    @Override
    public CompletionStage<List<String>> storedNouns() {
        return inner.storedNouns();
    }

    @Override
    public Optional<Instant> serverTime() {
        return inner.serverTime();
    }

    @Override
    public CompletionStage<List<Integer>> shards() {
        return inner.shards();
    }

    @Override
    public CompletionStage<Long> sequence(int shard) {
        return inner.sequence(shard);
    }
}

package kontor.node.restore;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kontor.kernel.access.KeyRingStore;
import kontor.kernel.port.NodePause.Cause;
import kontor.kernel.run.RunState;
import kontor.node.JournalKeyRing;
import kontor.node.restore.AbandonedList.Row;
import kontor.store.journal.JournalStore;
import org.jspecify.annotations.Nullable;

/** The last write of a restore: the pause, a new timeline, and the list of what the abandoned one has done and withdrawn. */
public final class AfterRestore {
    private static final Clock CLOCK = Clock.tickMillis(ZoneOffset.UTC);

    private AfterRestore() {}

    /** Passes on each of the {@link OtherTimelines}, and returns the lines to print. */
    @FunctionalInterface
    interface Others<E extends Exception> {
        List<String> read(Consumer<JournalStore> listCalls) throws E;
    }

    /**
     * Prepares a restored store for its first start, and returns the lines to print. Blocks. Both stores are those
     * beneath the encryption, so no personal value is read.
     *
     * @param abandoned the newest state of the timeline that is left; null if none is later than the restored one
     * @param restoredTo the moment that the restored store has
     */
    public static List<String> record(JournalStore restored, @Nullable JournalStore abandoned, Instant restoredTo) {
        return record(restored, abandoned, restoredTo, _ -> List.of());
    }

    /** The same, and also lists the later calls of other timelines. */
    static <E extends Exception> List<String> record(
            JournalStore restored, @Nullable JournalStore abandoned, Instant restoredTo, Others<E> others) throws E {
        var now = CLOCK.instant();
        // First, so that a store whose restore is interrupted runs nothing.
        var pause = new StoredPause(restored, CLOCK);
        var wasPaused = pause.state().paused();
        pause.pause(Cause.RESTORE);
        Timelines.begin(restored, now);
        Identity.succeed(restored);
        var writer = new AbandonedList(restored).new Writer();
        var summary = new Summary(now, restoredTo);
        var later = new LaterCalls(restored, restoredTo);
        Consumer<Row> found = row -> {
            later.listed(row.item());
            writer.add(row);
            summary.add(row.item());
        };
        var keys = new JournalKeyRing(restored.plain());
        if (abandoned == null) {
            new OutsideCalls(restored, restored, found).compare(RunState.RUNNING, restoredTo);
        } else {
            var withdrawals = new Withdrawals(restored, abandoned, found);
            // At the head of the list, where each start looks for them.
            withdrawals.apiKeys();
            withdrawals.revokeAgain(keys, new JournalKeyRing(abandoned.plain()), now);
            withdrawals.subscriptions();
            withdrawals.schedules();
            new OutsideCalls(restored, abandoned, found).compare(null, restoredTo);
        }
        EarlierList.carry(restored, wasPaused, abandoned == null ? restored : abandoned, restoredTo, found);
        var lines = new ArrayList<>(others.read(other -> later.find(other, found)));
        writer.finish(summary.restore());
        var remarks = reserveInvoiceNumbers(restored, abandoned);
        UnappliedCommits.remark(restored).ifPresent(remarks::add);
        lines.addAll(summary.lines(keys.read(KeyRingStore.Version.FIRST).ring(), remarks));
        return lines;
    }

    private static List<String> reserveInvoiceNumbers(JournalStore restored, @Nullable JournalStore abandoned) {
        var numbers = new InvoiceNumbers(restored);
        var lines = new ArrayList<>(abandoned == null ? List.<String>of() : numbers.reserveThoseOf(abandoned));
        lines.addAll(numbers.lines());
        return lines;
    }
}

package kontor.store.disk;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import kontor.sdk.KontorException;
import kontor.store.disk.FailingDisk.Call;
import kontor.store.disk.FailingDisk.Effect;
import kontor.store.disk.FailingDisk.Ending;
import kontor.store.disk.FailingDisk.Fault;
import kontor.store.embedded.Backups;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import org.jspecify.annotations.Nullable;

/**
 * One life of a store, in which one call of its disk fails. All that was acknowledged must be there: for reads and backups after the
 * failure, after a power cut at that moment, after closing, at the next start, and after a power cut that follows that start.
 */
public final class Trial {
    private static final String STOPPED = "KON-3500";
    private static final Set<String> REFUSALS =
            Set.of(STOPPED, "KON-3005", "KON-3006", "KON-3501", "KON-3505", "KON-3603");

    private final FailingDisk disk;
    private final Workload workload;
    private final Fault fault;
    private final Path scratch;
    private final Path folder;
    private final List<BiConsumer<JournalStore, Path>> acknowledged = new ArrayList<>();
    private @Nullable JournalStore store;
    private @Nullable String outcome;
    private int entries;
    private int copies;

    /** Creates a trial of the files in {@code folder}, which makes its copies in {@code scratch}. */
    Trial(FailingDisk disk, Workload workload, Fault fault, Path folder, Path scratch) {
        this.disk = disk;
        this.workload = workload;
        this.fault = fault;
        this.folder = folder;
        this.scratch = scratch;
    }

    public JournalStore store() {
        return Objects.requireNonNull(store);
    }

    public Path folder() {
        return folder;
    }

    boolean hasUnsyncedPages() {
        return disk.hasUnsyncedPages(folder.resolve("data/kontor.db"));
    }

    /** The moment from which the calls are numbered for the fault. */
    enum Counted {
        FROM_THE_START,
        FROM_THE_CLOSING
    }

    /** Starts the store, runs the workload and closes the store. */
    void live(Counted counted) throws Exception {
        disk.watch(folder, workload.only());
        disk.fail(counted == Counted.FROM_THE_START ? fault : Fault.NONE);
        start();
        workload.run(this);
        if (counted == Counted.FROM_THE_CLOSING) {
            disk.fail(new Fault(
                    fault.call(), disk.calls(fault.call()) + fault.number(), fault.noSpace(), fault.effect()));
        }
        try {
            store().close();
        } catch (KontorException e) {
            refused(e, "closing is refused");
        }
        disk.fail(Fault.NONE);
    }

    /** Checks what is left, and returns what the store has made of the failure. */
    String survive(Random random) {
        check(copy(List.of(Ending.values()).get(random.nextInt(Ending.values().length))));
        if (hasSyncFailed() && fault.effect() == Effect.PLAIN) {
            cutPowerDuringStart(1 + random.nextInt(6));
        }
        try (var next = workload.open(folder)) {
            check(next, folder);
            await(append(next, "after", 1));
            acknowledged.add((later, _) ->
                    assertThat(await(later.plain().highest("after"))).isOne());
            awaitCheckpoint(next);
            check(copy(Ending.POWER_CUT));
        }
        return outcome == null ? "goes on" : outcome;
    }

    // The start sees pages that are not on the disk. The power is cut at one of its first syncs.
    private void cutPowerDuringStart(int sync) {
        disk.fail(new Fault(Call.SYNC, disk.calls(Call.SYNC) + sync, false, Effect.PLAIN));
        try {
            workload.open(folder).close();
        } catch (KontorException e) {
            assertThat(e.code()).isIn(REFUSALS);
        }
        disk.fail(Fault.NONE);
        check(copy(Ending.POWER_CUT));
    }

    private void start() {
        try {
            store = workload.open(folder);
            awaitCheckpoint(store);
            if (hasSyncFailed()) {
                checkStopped();
            }
        } catch (KontorException e) {
            refused(e, "the start is refused");
            workload.open(copy(Ending.POWER_CUT)).close();
            store = workload.open(folder);
        }
    }

    /** Adds something that must be true from now on, of a store and its folder. */
    public void expect(BiConsumer<JournalStore, Path> fact) {
        acknowledged.add(fact);
    }

    /** Repeats an action until it is acknowledged, and then expects its effect. Does nothing once the store has stopped. */
    public void step(Runnable action, BiConsumer<JournalStore, Path> effect) {
        if (hasStopped()) {
            return;
        }
        boolean failedBefore = !disk.failure().isEmpty();
        long begun = System.nanoTime();
        until(() -> attempt(action, effect) || hasStopped());
        awaitCheckpoint(store());
        if (!failedBefore && !disk.failure().isEmpty()) {
            checkReport(begun);
            check(store(), folder);
            check(copy(Ending.POWER_CUT));
            if (hasStopped()) {
                checkStopped();
            }
        }
    }

    /** A step that writes a few pages, and has the tables committed. */
    void write() {
        int number = ++entries;
        step(
                () -> await(append(store(), "entries", number)),
                (later, _) -> assertThat(await(later.plain().read("entries", number, number, 1)))
                        .singleElement()
                        .satisfies(entry -> assertThat(entry.payload().bytes()).isEqualTo(payload(number))));
        step(() -> await(store().lastPosition()), (_, _) -> {});
    }

    private static CompletionStage<Void> append(JournalStore store, String actor, int number) {
        var payload = new PlainJournal.Packed(1, "", payload(number));
        return store.plain().append(List.of(new PlainJournal.Entry(actor, number, 0, "", "", payload, null)));
    }

    // It has a page of its own, which no later write touches: only one checkpoint copies it.
    private static byte[] payload(int number) {
        return "%5d".formatted(number).repeat(1000).getBytes(StandardCharsets.US_ASCII);
    }

    private boolean attempt(Runnable action, BiConsumer<JournalStore, Path> effect) {
        try {
            action.run();
            acknowledged.add(effect);
            return true;
        } catch (KontorException e) {
            refused(e, "goes on after a refusal");
            return false;
        }
    }

    private void refused(KontorException refusal, String what) {
        if (disk.failure().isEmpty() || !REFUSALS.contains(refusal.code())) {
            throw refusal;
        }
        outcome = what + " with " + refusal.code();
    }

    private boolean hasStopped() {
        return String.valueOf(store().trouble()).startsWith(STOPPED);
    }

    private boolean isOfStore() {
        return disk.failure().startsWith("./data/kontor.db");
    }

    private boolean hasSyncFailed() {
        return fault.call() == Call.SYNC && isOfStore();
    }

    private void checkReport(long begun) {
        var trouble = store().trouble();
        // Such a report expires after two seconds, which a busy machine may have taken.
        boolean isRecent = System.nanoTime() - begun < TimeUnit.SECONDS.toNanos(2);
        // A file that cannot be truncated may stop the store, or not.
        if (fault.call() != Call.CHANGE) {
            assertThat(hasStopped()).as(String.valueOf(trouble)).isEqualTo(hasSyncFailed());
        }
        if (fault.call() == Call.WRITE && isOfStore() && isRecent) {
            assertThat(trouble).startsWith("KON-3505");
        }
        // The store writes keys on virtual threads.
        if (fault.call() == Call.SYNC && disk.failure().matches(".*/keys/.* by ForkJoin.*") && isRecent) {
            assertThat(trouble).startsWith(fault.noSpace() ? "KON-3505" : "KON-3603");
        }
    }

    private void checkStopped() {
        outcome = "stops with " + STOPPED;
        assertThat(store().trouble()).startsWith(STOPPED);
        assertThat(store().diskFull())
                .as("the refusal of new messages")
                .asString()
                .contains(STOPPED);
        assertThatThrownBy(() -> await(append(store(), "refused", 1)))
                .asString()
                .contains(STOPPED);
        var restored = copy(Ending.KILL);
        try {
            Files.move(restored.resolve("data"), restored.resolve("replaced"));
            Backups.copy(
                    folder.resolve("data"),
                    Files.createDirectory(restored.resolve("data")).resolve("kontor.db"));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        check(restored);
    }

    private Path copy(Ending ending) {
        var copy = scratch.resolve(++copies + "-" + ending);
        disk.copy(copy, ending);
        return copy;
    }

    private void check(Path copy) {
        try (var opened = workload.open(copy)) {
            check(opened, copy);
        }
    }

    private void check(JournalStore checked, Path of) {
        acknowledged.forEach(fact -> fact.accept(checked, of));
    }

    // With the checkpoints between the steps, the calls are the same in each trial.
    private static void awaitCheckpoint(JournalStore store) {
        // The writer answers this once it has started the checkpoint that was due, or with a refusal.
        await(store.settled().handle((_, _) -> true));
        until(() -> Objects.equals(store.figures().get("store_checkpoint_running"), 0.0));
    }

    private static void until(BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        for (long pause = 200_000; !condition.getAsBoolean(); pause = Math.min(2 * pause, 20_000_000)) {
            assertThat(System.nanoTime() - end).as("the store does not go on").isNegative();
            LockSupport.parkNanos(pause);
        }
    }
}

package kontor.node;

import java.util.List;
import java.util.function.UnaryOperator;
import kontor.kernel.job.JobStore;
import kontor.kernel.job.RunJob;
import kontor.kernel.message.Wire;
import kontor.kernel.port.Futures;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.DocumentVersions;
import kontor.store.spi.JournalName;
import kontor.store.spi.Journals;

/** Keeps the list of jobs as a document of the journal, and the pages of their runs as snapshots. */
record StoredJobs(PlainJournal journal) implements JobStore {
    /** Old versions stay for a while, so that a node that has stalled finds its number taken. */
    private static final int KEPT_VERSIONS = 200;

    record Listing(List<RunJob> jobs) {}

    record Items(List<RunJob.Item> items) {}

    private DocumentVersions<Listing> versions() {
        return new DocumentVersions<>(journal, JournalName.JOBS, Listing.class);
    }

    @Override
    public List<RunJob> jobs() {
        return versions().value().map(Listing::jobs).orElse(List.of());
    }

    @Override
    public List<RunJob> change(UnaryOperator<List<RunJob>> change) {
        while (true) {
            var current = versions().current();
            var before = current.value().map(Listing::jobs).orElse(List.of());
            var after = change.apply(before);
            if (after.equals(before) || versions().tryWrite(current.number() + 1, new Listing(after))) {
                if (current.number() % KEPT_VERSIONS == 0) {
                    versions().deleteUpTo(current.number() - KEPT_VERSIONS);
                }
                return after;
            }
        }
    }

    @Override
    public List<RunJob.Item> page(String job, int number) {
        return Futures.await(journal.load(
                        JournalName.JOB_RUNS.of(job), new PlainJournal.Bounds(number, number, 0, Long.MAX_VALUE)))
                .map(found -> Wire.read(found.payload().bytes(), Items.class).items())
                .orElse(List.of());
    }

    @Override
    public void putPage(String job, int number, List<RunJob.Item> items) {
        Futures.await(journal.save(new PlainJournal.Snapshot(
                JournalName.JOB_RUNS.of(job),
                number,
                0,
                Journals.packed(Wire.write(new Items(items), Items.class)),
                null)));
    }

    @Override
    public void deletePages(String job) {
        Futures.await(journal.deleteSnapshots(
                JournalName.JOB_RUNS.of(job), new PlainJournal.Bounds(0, Long.MAX_VALUE, 0, Long.MAX_VALUE)));
    }
}

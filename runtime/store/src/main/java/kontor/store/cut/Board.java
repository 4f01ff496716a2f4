package kontor.store.cut;

import static kontor.kernel.port.Futures.await;

import java.util.List;
import java.util.Optional;
import kontor.kernel.message.Wire;
import kontor.store.journal.PlainJournal;
import kontor.store.journal.PlainJournal.Bounds;
import kontor.store.journal.PlainJournal.Entry;
import kontor.store.journal.PlainJournal.Packed;
import kontor.store.journal.PlainJournal.Snapshot;
import kontor.store.spi.JournalName;
import kontor.store.spi.Journals;

/**
 * The part of the store's journal in which a backup and the nodes talk. Orders and enlistments are events, because only one writer may
 * get a number. Reports are snapshots, which cost no agreement. All calls block.
 */
record Board(PlainJournal journal) {
    private static final String ORDERS = JournalName.BACKUP_BOARD.text();
    private static final String ROLL = ORDERS + "|nodes";

    /** Whether a name in the journal is the board's, and so no part of a backup. */
    static boolean has(String actor) {
        return actor.equals(ORDERS) || actor.startsWith(ORDERS + "|");
    }

    /** An order with its number. */
    record Posted(long number, Order order) {}

    /** Returns the last order if its number is above this one. The last order is never deleted. */
    Optional<Posted> orderAfter(long number) {
        return await(journal.read(ORDERS, number + 1, Long.MAX_VALUE, Integer.MAX_VALUE)).stream()
                .reduce((_, later) -> later)
                .map(entry ->
                        new Posted(entry.sequence(), Wire.read(entry.payload().bytes(), Order.class)));
    }

    Optional<Posted> lastOrder() {
        return orderAfter(await(journal.highest(ORDERS)) - 1);
    }

    /** Posts an order, and returns false if its number is taken, or was before it was cleared. */
    boolean post(long number, Order order) {
        return orderAfter(number - 1).isEmpty() && append(ORDERS, number, Wire.write(order, Order.class));
    }

    /** Adds a node to an attempt, and returns its number, which no node has had before. */
    long enlist(String attempt) {
        long node = lastNode() + 1;
        while (!append(ROLL, node, Wire.write(attempt, String.class))) {
            node++;
        }
        return node;
    }

    /** Returns the numbers of an attempt's nodes. */
    List<Long> enlisted(String attempt) {
        return roll().stream()
                .filter(entry ->
                        Wire.read(entry.payload().bytes(), String.class).equals(attempt))
                .map(Entry::sequence)
                .toList();
    }

    void report(long node, long number, Report report) {
        await(journal.save(new Snapshot(reports(node), number, 0, packed(Wire.write(report, Report.class)), null)));
    }

    Optional<Report> report(long node, long number) {
        return await(journal.load(reports(node), new Bounds(number, number, 0, Long.MAX_VALUE)))
                .map(snapshot -> Wire.read(snapshot.payload().bytes(), Report.class));
    }

    /** Deletes the reports of an attempt. Its nodes stay on the roll, because they may write one more. */
    void clearReports(String attempt) {
        enlisted(attempt).forEach(this::clearReports);
    }

    /** Returns the number of the last node that has enlisted, or 0. */
    long lastNode() {
        return await(journal.highest(ROLL));
    }

    /** Deletes the leftovers of earlier attempts: their orders and nodes up to these numbers. */
    void clear(long lastOrder, long lastNode) {
        roll().stream().map(Entry::sequence).filter(node -> node <= lastNode).forEach(this::clearReports);
        await(journal.delete(ROLL, lastNode));
        await(journal.delete(ORDERS, lastOrder));
    }

    private void clearReports(long node) {
        await(journal.deleteSnapshots(reports(node), new Bounds(0, Long.MAX_VALUE, 0, Long.MAX_VALUE)));
    }

    private List<Entry> roll() {
        return await(journal.read(ROLL, 1, Long.MAX_VALUE, Integer.MAX_VALUE));
    }

    private static String reports(long node) {
        return ORDERS + "|" + node;
    }

    private boolean append(String actor, long number, byte[] content) {
        return Journals.tryAppend(journal, actor, number, 0, packed(content));
    }

    private static Packed packed(byte[] content) {
        return new Packed(0, "", content);
    }
}

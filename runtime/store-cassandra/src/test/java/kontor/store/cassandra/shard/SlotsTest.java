package kontor.store.cassandra.shard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import kontor.store.cassandra.log.CqlChange;
import kontor.store.cassandra.log.CqlChange.Cell;
import org.junit.jupiter.api.Test;

class SlotsTest {
    private final Slots slots = new Slots(3);

    private List<CqlChange> flush() {
        var changes = new ArrayList<CqlChange>();
        slots.flush(changes);
        return changes;
    }

    private static Object cell(CqlChange change, String column) {
        return change.cells().stream()
                .filter(cell -> cell.column().equals(column))
                .map(Cell::value)
                .findFirst()
                .orElseThrow();
    }

    private static Object slot(CqlChange change) {
        return change.key().getLast().value();
    }

    @Test
    void aRowThatIsAddedAndRemovedBeforeAFlushIsNotWritten() {
        slots.put(SlotKind.RUN, "r", 1, 2);
        slots.remove(SlotKind.RUN, "r");
        assertThat(flush()).isEmpty();
    }

    @Test
    void aRowThatChangesSeveralTimesIsWrittenOnce() {
        slots.put(SlotKind.OPEN, "Rule.of", 1, 0);
        slots.put(SlotKind.OPEN, "Rule.of", 2, 0);
        slots.put(SlotKind.OPEN, "Rule.of", 3, 0);
        var changes = flush();
        assertThat(changes).hasSize(1);
        assertThat(cell(changes.getFirst(), "n")).isEqualTo(3L);
        slots.put(SlotKind.OPEN, "Rule.of", 4, 0);
        slots.put(SlotKind.OPEN, "Rule.of", 3, 0);
        assertThat(flush()).isEmpty();
    }

    @Test
    void aRemovedRowIsEmptiedAndItsSlotIsReused() {
        slots.put(SlotKind.OUTBOX, "1:1", 1, 1, new byte[] {7});
        slots.put(SlotKind.OUTBOX, "1:2", 1, 2, new byte[] {8});
        flush();
        slots.remove(SlotKind.OUTBOX, "1:1");
        var emptied = flush();
        assertThat(emptied).hasSize(1);
        assertThat(emptied.getFirst().kind()).isEqualTo(CqlChange.Kind.INSERT);
        assertThat(cell(emptied.getFirst(), "name")).isEqualTo("");
        assertThat((byte[]) cell(emptied.getFirst(), "body")).isEmpty();
        slots.put(SlotKind.OUTBOX, "1:3", 1, 3, new byte[] {9});
        var next = flush();
        assertThat(next).hasSize(1);
        assertThat(slot(next.getFirst())).isEqualTo(slot(emptied.getFirst()));
        assertThat((byte[]) cell(next.getFirst(), "body")).containsExactly(9);
    }

    @Test
    void removingOneRowAndAddingAnotherIsOneChange() {
        slots.put(SlotKind.RUN, "a", 1, 2);
        flush();
        slots.remove(SlotKind.RUN, "a");
        slots.put(SlotKind.RUN, "b", 3, 4);
        var changes = flush();
        assertThat(changes).hasSize(1);
        assertThat(cell(changes.getFirst(), "name")).isEqualTo("b");
    }

    @Test
    void slotsThatWereLoadedEmptyAreReused() {
        slots.load(SlotKind.RUN, new Slots.LoadedRow(0, "", 0, 0));
        slots.load(SlotKind.RUN, new Slots.LoadedRow(1, "b", 3, 4));
        slots.put(SlotKind.RUN, "c", 5, 6);
        assertThat(slot(flush().getFirst())).isEqualTo(0);
        assertThat(slots.n(SlotKind.RUN, "b")).isEqualTo(3);
        assertThat(slots.m(SlotKind.RUN, "b")).isEqualTo(4);
    }

    @Test
    void slotsFarBeyondThoseInUseAreDeleted() {
        for (int i = 0; i < 1_000; i++) {
            slots.put(SlotKind.RUN, "r" + i, i, 0);
        }
        flush();
        for (int i = 0; i < 1_000; i++) {
            slots.remove(SlotKind.RUN, "r" + i);
        }
        var deleted = flush().stream()
                .filter(change -> change.kind() == CqlChange.Kind.DELETE)
                .count();
        assertThat(deleted).isBetween(900L, 999L);
        slots.put(SlotKind.RUN, "next", 1, 0);
        assertThat(slot(flush().getFirst())).isEqualTo(0);
    }
}

package kontor.testkit.memory;

import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.updated;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kontor.kernel.Limits;
import kontor.kernel.archive.Archive;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.kernel.where.Filter;
import kontor.testkit.contract.ArchiveContract;
import kontor.testkit.contract.HistoryContract;
import kontor.testkit.contract.StoreContract;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The results of rehearsals and simulations hold on a real store only if both stores behave the same. */
@Tag("when-testkit-changes")
final class MemoryStoreContractTest extends StoreContract implements HistoryContract, ArchiveContract {
    @Override
    protected Store open(List<NounModel> nouns, int shards) {
        return new MemoryStore(nouns, shards);
    }

    @Override
    protected void close(Store store) {
        // Nothing to close.
    }

    @Test
    void everyStepIsFoundInAHistoryOfSeveralBatches() {
        var state = kept(created("x", "{'id':'x'}", 1));
        for (int version = 2; version <= 70; version++) {
            state = kept(updated("x", state, "{'views':" + version + "}", version));
        }
        assertThat(got(store().history("Thing", "x", 0, 100)))
                .hasSize(70)
                .allSatisfy(event -> assertThat(got(store().applied("Thing", "x", event.key(), at(0))))
                        .contains(event));
    }

    @Test
    void idsGoOnWhereAPageOfTheirRowsIsFull() {
        var large = "{'id':'x','name':'" + "n".repeat(Limits.PAGE / 3) + "'}";
        List.of("a", "b", "c", "d", "e", "f").forEach(id -> kept(created(id, large, id.charAt(0))));
        assertThat(got(store().rows("Thing", Filter.EVERY, List.of(), 5, null)).items())
                .hasSize(2);
        assertThat(got(store().ids("Thing", Filter.EVERY, null, 5))).containsExactly("a", "b", "c", "d", "e");
    }

    @Override
    public Archive archive() {
        return ((MemoryStore) store()).archive();
    }
}

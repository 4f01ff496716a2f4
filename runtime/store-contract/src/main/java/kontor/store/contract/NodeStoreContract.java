package kontor.store.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.kernel.archive.Archive;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.store.journal.JournalArchiveContract;
import kontor.store.journal.JournalPluginContract;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.journal.PlainJournalContract;
import kontor.store.journal.ReadJournalContract;
import kontor.store.personal.CheckpointContract;
import kontor.store.personal.PersonalContract;
import kontor.testkit.contract.HistoryContract;
import kontor.testkit.contract.StoreContract;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** All contracts of a node's store. A store that several nodes use extends {@link SharedStoreContract}, which adds to them. */
public abstract class NodeStoreContract {
    /** Opens an empty store, which the test closes. */
    protected abstract JournalStore empty(List<NounModel> nouns, int shards);

    /** Returns the folder with all files that the store writes, which is searched for personal data. */
    protected abstract Path files();

    /** Returns how many random cases to try. A slow store may try fewer. */
    protected int samples(int usual) {
        return usual;
    }

    boolean isShared() {
        return false;
    }

    @Nested
    final class Rows extends StoreContract implements HistoryContract, PlainJournalContract, JournalArchiveContract {
        @Override
        protected Store open(List<NounModel> nouns, int shards) {
            return empty(nouns, shards);
        }

        @Override
        protected void close(Store store) {
            ((JournalStore) store).close();
        }

        @Override
        public int samples(int usual) {
            return NodeStoreContract.this.samples(usual);
        }

        @Override
        public PlainJournal journal() {
            return ((JournalStore) store()).plain();
        }

        @Override
        public Archive archive() {
            return ((JournalStore) store()).archive();
        }

        @Test
        void aStoreSaysWhetherItIsShared() {
            assertThat(((JournalStore) store()).shared()).isEqualTo(isShared());
        }

        /** A shared store decides by itself which epoch is current. */
        @Test
        @Override
        @SuppressWarnings("JUnitMethodInvoked")
        public void anEpochThatIsOverWritesNothing() {
            if (!isShared()) {
                super.anEpochThatIsOverWritesNothing();
                return;
            }
            assertThat(got(store().own(3))).isEqualTo(1);
            write(new ShardRecord(3, 1, 1, List.of()));
            assertThat(got(store().own(3))).isEqualTo(2);
            assertThat(store().owns(3, 1)).isFalse();
            assertThat(store().owns(3, 2)).isTrue();
            refused(store().write(new ShardRecord(3, 2, 1, List.of(new ShardEvent.Taken(1, 9)))), "KON-3020");
            write(new ShardRecord(3, 2, 2, List.of(new ShardEvent.Taken(2, 7))));
            assertThat(got(store().shard(3, StoreFixtures.at(0))).taken()).isEqualTo(Map.of(2, 7L));
        }
    }

    @Nested
    final class ReadJournal extends ReadJournalContract {
        @Override
        protected JournalStore empty() {
            return NodeStoreContract.this.empty(List.of(StoreFixtures.THING), StoreFixtures.SHARDS);
        }
    }

    @Nested
    final class JournalPlugin extends JournalPluginContract {
        @Override
        protected JournalStore empty() {
            return NodeStoreContract.this.empty(List.of(StoreFixtures.THING), StoreFixtures.SHARDS);
        }
    }

    @Nested
    final class Checkpoints extends CheckpointContract {
        @Override
        protected JournalStore empty() {
            return NodeStoreContract.this.empty(List.of(), StoreFixtures.SHARDS);
        }
    }

    @Nested
    final class PersonalData extends PersonalContract {
        @Override
        protected JournalStore empty() {
            return NodeStoreContract.this.empty(List.of(), StoreFixtures.SHARDS);
        }

        @Override
        protected Path files() {
            return NodeStoreContract.this.files();
        }
    }
}

package kontor.store.cut;

import java.util.concurrent.CompletionStage;
import kontor.store.journal.JournalStore;

/** The ownership of a store's shards, as {@link JournalStore} specifies it. */
interface Shards {
    CompletionStage<Long> own(int shard);

    boolean owns(int shard, long epoch);

    CompletionStage<Boolean> stillOwns(int shard, long epoch);

    CompletionStage<Long> sequence(int shard);

    /** The shards of a store. */
    record Of(JournalStore store) implements Shards {
        @Override
        public CompletionStage<Long> own(int shard) {
            return store.own(shard);
        }

        @Override
        public boolean owns(int shard, long epoch) {
            return store.owns(shard, epoch);
        }

        @Override
        public CompletionStage<Boolean> stillOwns(int shard, long epoch) {
            return store.stillOwns(shard, epoch);
        }

        @Override
        public CompletionStage<Long> sequence(int shard) {
            return store.sequence(shard);
        }
    }
}

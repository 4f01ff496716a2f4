package kontor.store.contract;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.log.JointWrite;
import kontor.sdk.spi.Code;
import kontor.store.content.FileSweepContract;
import kontor.store.journal.JournalStore;
import kontor.store.personal.Guests;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** All contracts of a store that says {@link JournalStore#shared}. */
public abstract class SharedStoreContract extends NodeStoreContract {
    /** Opens the last {@linkplain #empty empty} store once more, without nouns, as a second node does. */
    protected abstract JournalStore again(int shards);

    @Override
    final boolean isShared() {
        return true;
    }

    @Nested
    final class FileSweeps extends FileSweepContract {
        @Override
        protected JournalStore empty() {
            return SharedStoreContract.this.empty(List.of(), StoreFixtures.SHARDS);
        }

        @Override
        protected JournalStore again() {
            return SharedStoreContract.this.again(StoreFixtures.SHARDS);
        }
    }

    @Nested
    final class TwoNodes extends Guests {
        @Test
        void aNodeThatHasLostAllItsShardsPrunesNothingBehindTheBackOfABackup() {
            try (var former = empty(List.of(), StoreFixtures.SHARDS);
                    var next = again(StoreFixtures.SHARDS)) {
                var old = new ShardEvent.Accepted(StoreFixtures.message("old", "x", 1), List.of());
                var recent = new ShardEvent.Accepted(StoreFixtures.message("recent", "x", 900), List.of());
                await(former.write(new ShardRecord(2, 1, await(former.own(2)), List.of(old, recent))));
                for (int shard = 0; shard < StoreFixtures.SHARDS; shard++) {
                    await(next.own(shard));
                }

                assertThat(await(former.prune(StoreFixtures.at(500)))).isZero();
                assertThat(await(next.prune(StoreFixtures.at(500)))).isOne();
            }
        }

        @Test
        void aJointWriteWithOneFencedShardChangesNothing() {
            try (var former = empty(List.of(), StoreFixtures.SHARDS);
                    var next = again(StoreFixtures.SHARDS)) {
                Assumptions.assumeTrue(former.joinsWrites(), "the store has no transactions across shards");
                var records = Stream.of(1, 2)
                        .map(shard -> new ShardRecord(
                                shard, 1, await(former.own(shard)), List.of(new ShardEvent.Taken(0, 1))))
                        .toList();
                await(next.own(2));

                assertThatThrownBy(() -> await(former.write(new JointWrite(records))))
                        .hasFieldOrPropertyWithValue("code", Code.FENCED.id());
                assertThat(await(next.sequence(1))).isZero();
                await(former.write(records.getFirst()));
            }
        }

        @Test
        void anotherNodeHasDroppedItsCachedKeyWhenForgettingReturns() {
            try (var one = node(empty(List.of(), StoreFixtures.SHARDS));
                    var other = node(again(StoreFixtures.SHARDS))) {
                arrive(one, "a", "Ada", "attic");
                assertThat(shown(other, "a")).contains("Ada");
                long before = other.erasures();

                await(one.forget("Guest", "a"));

                assertThat(shown(other, "a")).doesNotContain("Ada");
                assertThat(other.erasures())
                        .as("which makes its entities load again")
                        .isGreaterThan(before);
            }
        }
    }
}

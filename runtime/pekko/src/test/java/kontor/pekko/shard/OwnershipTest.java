package kontor.pekko.shard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import kontor.kernel.model.Model;
import kontor.pekko.LiveModel;
import kontor.pekko.LocalCluster;
import kontor.testkit.memory.MemoryStore;
import org.junit.jupiter.api.Test;

class OwnershipTest {
    private final List<CompletableFuture<Void>> reads = new ArrayList<>();

    private final class SlowReleases implements LiveModel.Releases {
        @Override
        public Model load(String id, Model newest) {
            return newest;
        }

        @Override
        public CompletionStage<Void> catchUp() {
            reads.add(new CompletableFuture<>());
            return reads.getLast();
        }
    }

    @Test
    void shardsThatAreClaimedDuringAReadOfTheReleasesShareTheNext() {
        var ownership = new Ownership(new MemoryStore(LocalCluster.MODEL, LocalCluster.SHARDS), new SlowReleases());
        var claims = IntStream.range(0, LocalCluster.SHARDS)
                .mapToObj(shard -> ownership.epoch(shard, this).toCompletableFuture())
                .toList();
        reads.getFirst().complete(null);
        assertThat(claims).filteredOn(CompletableFuture::isDone).containsExactly(claims.getFirst());
        reads.getLast().complete(null);
        assertThat(claims).allMatch(CompletableFuture::isDone);
        assertThat(reads).hasSize(2);
    }
}

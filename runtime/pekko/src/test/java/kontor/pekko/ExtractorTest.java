package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import kontor.kernel.message.Ids;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExtractorTest {
    private static final int SHARDS = 128;

    // Nodes of different versions must agree on this during a rolling upgrade.
    @Test
    void inAClusterPekkosShardIsTheShardsNumber() {
        for (int shard = 0; shard < SHARDS; shard++) {
            assertThat(placeOf(new Routed.Ping(shard, null), true)).isEqualTo(Integer.toString(shard));
        }
    }

    @Test
    void aSingleNodeHasOneOfPekkosShardsForEachCore() {
        var places = IntStream.range(0, SHARDS).mapToObj(shard -> placeOf(new Routed.Ping(shard, null), false));
        assertThat(places.distinct())
                .hasSize(Math.min(SHARDS, Runtime.getRuntime().availableProcessors()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEntityIsWhereItsShardActorIs(boolean clustered) {
        for (int i = 0; i < 500; i++) {
            var id = "cup|" + i;
            assertThat(placeOf(new Routed.Idle("Cup", id), clustered))
                    .isEqualTo(placeOf(new Routed.Ping(Ids.shard(id, SHARDS), null), clustered));
        }
    }

    private static String placeOf(Routed message, boolean clustered) {
        var hour = Duration.ofHours(1);
        var extractor = new Routed.Extractor(new NodeSettings(SHARDS, 1, 1, 1, hour, hour, hour, clustered));
        return extractor.shardId(extractor.entityId(message));
    }
}

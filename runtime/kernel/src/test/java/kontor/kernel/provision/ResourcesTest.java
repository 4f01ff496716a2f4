package kontor.kernel.provision;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kontor.kernel.model.Deployment;
import kontor.kernel.model.Lineage;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import org.junit.jupiter.api.Test;

class ResourcesTest {
    private final Resources resources = new Resources();

    private static Model release(String id) {
        return ModelBuilder.build(List.of(), List.of(), _ -> "")
                .in(new Deployment(id, 1, Lineage.NONE, Map.of(), Set.of()));
    }

    @Test
    void theResourceOfAnOlderReleaseStaysOpenUntilItsLastStepHasEnded() {
        var old = release("old");
        var reloaded = release("old");
        var step = resources.lease(old);
        var pool = step.get("pool", () -> new StringReader(""));

        assertThat(resources.retireOthers(reloaded)).isEmpty();
        step.close();
        assertThat(resources.retireOthers(old)).isEmpty();
        assertThat(resources.retireOthers(reloaded))
                .extracting(Resources.Retired::resource)
                .containsExactly(pool);
        assertThat(resources.retireAll()).isEmpty();
    }

    @Test
    void stepsThatBeginTogetherOpenOneResource() {
        var release = release("one");
        var opened = new AtomicInteger();

        var seen = IntStream.range(0, 200).parallel().mapToObj(_ -> {
            try (var step = resources.lease(release)) {
                return step.get("pool", opened::incrementAndGet);
            }
        });

        assertThat(seen).containsOnly(1);
    }
}

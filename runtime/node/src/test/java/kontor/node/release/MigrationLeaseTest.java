package kontor.node.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import kontor.kernel.release.Catalog;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.store.spi.Timing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MigrationLeaseTest {
    @Test
    void aNodeThatHasStalledLosesItsLeaseAndCannotRecordItsRelease(@TempDir Path data) {
        try (var store = EmbeddedStore.open(data, List.of(), 2, Settings.standard())) {
            var own = new ReleaseStore(store.plain());
            var time = new VirtualTime();
            var lease = new MigrationLease(own, own.read(), time);
            assertThat(lease.take()).isTrue();
            time.tick = () -> {
                if (time.elapsed.toSeconds() <= 100) {
                    lease.renew();
                }
            };

            assertThat(MigrationLease.awaitFree(new ReleaseStore(store.plain()), time)
                            .catalog())
                    .isEqualTo(Catalog.EMPTY);

            assertThat(time.elapsed.toSeconds()).isBetween(125L, 135L);
            assertThatThrownBy(lease::renew).asString().contains("KON-1176");
            assertThat(lease.replace(new Catalog(1, List.of(), List.of()))).isFalse();
        }
    }

    private static final class VirtualTime implements Timing {
        Duration elapsed = Duration.ZERO;
        Runnable tick = () -> {};

        @Override
        public Duration elapsed() {
            return elapsed;
        }

        @Override
        public Instant now() {
            return Instant.EPOCH.plus(elapsed);
        }

        @Override
        public void pause(Duration time) {
            elapsed = elapsed.plus(time);
            tick.run();
        }

        @Override
        public void later(Duration delay, Runnable action) {
            throw new UnsupportedOperationException();
        }
    }
}

package kontor.store.cut;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import kontor.store.place.Places;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MissingArchivesTest {
    private static final Instant MONDAY = Instant.parse("2026-11-30T02:00:00Z");

    @Test
    void aDestinationIsReportedUnlessItHasAnArchiveOfTheLastDay(@TempDir Path folder) {
        var place = Places.folder(folder);
        assertThat(MissingArchives.warning(place, MONDAY).orElseThrow()).contains("KON-3772", "has no archive;");

        new Archives(place).begin(MONDAY, 1).complete("s1", MONDAY, 1);

        assertThat(MissingArchives.warning(place, MONDAY.plus(Duration.ofHours(24))))
                .isEmpty();
        assertThat(MissingArchives.warning(place, MONDAY.plus(Duration.ofHours(26)))
                        .orElseThrow())
                .contains("no archive after " + MONDAY);
    }
}

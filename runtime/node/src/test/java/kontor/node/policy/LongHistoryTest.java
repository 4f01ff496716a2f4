package kontor.node.policy;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import kontor.kernel.backend.Nouns;
import kontor.store.journal.PlainJournal.Bounds;
import kontor.store.spi.JournalName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node has the checkpoints of a history before its first request, and its routes answer from them as from all events. */
@Tag("slow")
class LongHistoryTest {
    @Test
    void checkpointsOutliveARestartWithARenameAndAStoreWithoutThemGetsThemAtItsStart(@TempDir Path folder)
            throws IOException {
        try (var site = new Ticketing(folder, Ticketing.SOURCES, "")) {
            site.create("Organiser", "{'id':'jazz'}");
            site.create("Show", "{'id':'s','organiser':'jazz','title':'Jam','published':true,'left':1,'margin':4711}");
            for (int version = 2; version <= 103; version++) {
                site.root().send("PATCH", "/db/Show/s", "{'left':%d}".formatted(version));
            }
            site.root().send("PATCH", "/db/Show/s", "{'margin':1}");
        }
        var renamed = Ticketing.SOURCES.edit("@Nullable Long margin", "@Was(\"margin\") @Nullable Long profit");
        try (var site = new Ticketing(folder, renamed, "")) {
            assertPast(site);
            var journal = site.node().store().plain();
            await(journal.snapshotNames(null, 100)).stream()
                    .filter(name -> name.startsWith(JournalName.HISTORY.text()))
                    .forEach(name -> await(journal.deleteSnapshots(name, new Bounds(0, 100, 0, 0))));
        }
        try (var site = new Ticketing(folder, renamed, "")) {
            assertPast(site);
            var time = site.root().get("/db/Show/s?version=102").at("/updatedAt");
            assertThat(site.root().get("/db/Show/s?at=" + time).at("/updatedAt"))
                    .isEqualTo(time);
        }
    }

    private static void assertPast(Ticketing site) {
        assertThat(await(site.node().store().checkpoint(Nouns.bare("Show"), "s", 102))
                        .version())
                .isEqualTo(100);
        assertThat(site.root().get("/db/Show/s?version=102").text())
                .contains("\"left\":102", "\"profit\":4711", "\"margin\":4711");
        assertThat(site.staff("jazz")
                        .get("/db/Show/s/history?cursor=101&limit=1")
                        .text())
                .contains("\"change\":{\"left\":102}");
    }
}

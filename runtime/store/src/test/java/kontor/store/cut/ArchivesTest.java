package kontor.store.cut;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kontor.kernel.archive.Item;
import kontor.kernel.backend.Slot;
import kontor.kernel.port.Store.Claim;
import kontor.store.place.Place;
import kontor.store.place.Places;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchivesTest {
    private static final Instant MONDAY = Instant.parse("2026-11-30T02:00:00Z");
    private static final Instant TUESDAY = MONDAY.plus(Duration.ofDays(1));
    private static final Instant WEDNESDAY = TUESDAY.plus(Duration.ofDays(1));
    private static final Item TABLE = new Item.Table("Guest", List.of("email"));

    @TempDir
    Path folder;

    private Place place;
    private Archives archives;

    @BeforeEach
    void open() {
        place = Places.folder(folder.resolve("place"));
        archives = new Archives(place);
    }

    private static Item claim(String value, String id) {
        return new Item.Claimed(new Claim("Guest", "email", value, id, 1));
    }

    private static Item head(long sequence) {
        return new Item.Slotted(0, new Slot.Head(sequence, 0));
    }

    /** Writes each item into a piece of its own. */
    private ArchiveWriter pieces(Instant began) {
        var writer = archives.begin(began, 1);
        List.of(head(1), claim("a", "ada"), claim("b", "bob"), claim("c", "cy"))
                .forEach(item -> writer.add(Row.of(item)));
        List.of(head(2), new Item.Gone(claim("b", "").key()), claim("a", "al"), head(3), TABLE)
                .forEach(item -> writer.replace(Row.of(item)));
        return writer;
    }

    private Manifest archive(Instant moment) {
        return pieces(moment.minusSeconds(60)).complete("s1", moment, 1);
    }

    private List<Item> newest() throws IOException {
        var items = new ArrayList<Item>();
        ArchiveReader.read(archives, archives.choose(null), folder, items::add, _ -> {});
        return items;
    }

    @Test
    void theLastReadingOfEachKeyCountsAndTablesComeFirst() throws IOException {
        archive(MONDAY);

        assertThat(newest()).containsExactly(TABLE, claim("c", "cy"), head(3), claim("a", "al"));
    }

    @Test
    void aMomentChoosesTheLastArchiveThatIsNotLater() {
        assertThatThrownBy(() -> archives.choose(null)).hasMessageContaining("holds no complete backup");
        var monday = archive(MONDAY);
        var tuesday = archive(TUESDAY);

        assertThat(archives.choose(null)).isEqualTo(tuesday);
        assertThat(archives.choose(TUESDAY)).isEqualTo(tuesday);
        assertThat(archives.choose(TUESDAY.minusMillis(1))).isEqualTo(monday);
        assertThatThrownBy(() -> archives.choose(MONDAY.minusMillis(1))).hasMessageContaining("has " + MONDAY);
    }

    @Test
    void anInterruptedBackupDoesNotCountAndIsMentioned() {
        var monday = archive(MONDAY);
        var interrupted = pieces(TUESDAY).name();

        assertThat(archives.choose(null)).isEqualTo(monday);
        assertThat(archives.audit(_ -> {})).isEmpty();
        assertThat(archives.unfinished()).singleElement().asString().contains(interrupted);
    }

    @Test
    void eachFileThatIsMissingCutOrAlteredIsNamedWithTheLastMomentThatCanBeReached() {
        archive(MONDAY);
        for (var file : place.list("archives/" + archive(TUESDAY).name())) {
            var name = file.name();
            var whole = place.read(name).orElseThrow();
            var altered = whole.clone();
            altered[altered.length / 2] ^= 1;

            place.put(name, altered);
            assertRefused(name, "altered");
            place.put(name, Arrays.copyOf(whole, whole.length - 1));
            assertRefused(name, "cut");
            if (!name.endsWith(Manifest.FILE)) {
                place.delete(name);
                assertRefused(name, "missing");
            }
            place.put(name, whole);
        }
        assertThat(archives.audit(_ -> {})).isEmpty();
    }

    private void assertRefused(String name, String fault) {
        assertThatThrownBy(this::newest).hasMessageContainingAll(name, fault, "--at " + MONDAY);
        assertThat(archives.audit(_ -> {})).singleElement().asString().contains(name, fault);
    }

    @Test
    void anArchiveThatHasLostAPieceGetsNoManifest() {
        var writer = pieces(MONDAY);
        place.delete("archives/" + writer.name() + "/000002.gz");

        assertThatThrownBy(() -> writer.complete("s1", MONDAY, 1)).hasMessageContaining("000002.gz");
        assertThat(archives.lastUpTo(null)).isEmpty();
    }

    @Test
    void retentionDropsOldArchivesAndOldLeftoversButNeverTheNewArchive() {
        archive(MONDAY);
        pieces(MONDAY);
        var tuesday = archive(TUESDAY);
        var running = pieces(WEDNESDAY.minusSeconds(600)).name();
        var wednesday = archive(WEDNESDAY);

        assertThat(archives.dropBefore(TUESDAY, wednesday)).isOne();
        assertThat(folders()).containsExactly(tuesday.name(), running, wednesday.name());
        archives.dropBefore(Instant.MAX, wednesday);
        assertThat(folders()).containsExactly(running, wednesday.name());
    }

    @Test
    void theLastArchiveBeforeTheRetentionPeriodStaysAfterALongBreak() {
        archive(MONDAY);
        var tuesday = archive(TUESDAY);
        var later = archive(TUESDAY.plus(Duration.ofDays(30)));

        assertThat(archives.dropBefore(later.moment().minus(Duration.ofDays(7)), later))
                .isOne();

        assertThat(archives.choose(later.moment().minusSeconds(1))).isEqualTo(tuesday);
    }

    @Test
    void aDamagedArchiveDoesNotReplaceAnOlderOne() {
        var monday = archive(MONDAY);
        var wednesday = archive(WEDNESDAY);
        for (var file : List.of("000002.gz", Manifest.FILE)) {
            var name = "archives/" + archive(TUESDAY).name() + "/" + file;
            var altered = place.read(name).orElseThrow();
            altered[altered.length / 2] ^= 1;
            place.put(name, altered);

            archives.dropBefore(TUESDAY, wednesday);

            assertThat(archives.choose(TUESDAY)).isEqualTo(monday);
        }
    }

    private List<String> folders() {
        return place.list("").stream()
                .map(item -> item.name().split("/", -1)[1])
                .distinct()
                .toList();
    }

    @Test
    void aNewerFormatIsRefused() {
        var name = archive(MONDAY).name();
        var newer = new Manifest(Manifest.FORMAT + 1, 1, name, "s1", MONDAY, 1, List.of());
        place.put("archives/" + name + "/" + Manifest.FILE, newer.encode());

        assertThatThrownBy(this::newest).hasMessageContaining("use the version that wrote it");
    }

    @Test
    void theFirstFormatIsRead() throws IOException {
        archives = new Archives(Places.folder(Path.of("src/test/resources/archive-format-1")));

        assertThat(archives.choose(null).moment()).isEqualTo(MONDAY);
        assertThat(newest()).containsExactly(TABLE, claim("c", "cy"), head(3), claim("a", "al"));
    }
}

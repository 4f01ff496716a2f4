package kontor.node;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.kernel.model.Model;
import kontor.node.change.Choir;
import kontor.node.change.Sources;
import kontor.pekko.Announcement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeEntryTest {
    private static final Announcement CURRENT = new Announcement("a:1", true, Map.of("migrations", "known"));
    private static final Announcement EARLIER = new Announcement("b:1", true, Map.of());

    @TempDir
    Path folder;

    private Model model(Sources sources) {
        return Businesses.load(List.of(sources.jar(folder))).code().model();
    }

    @Test
    void aMigrationIsRefusedOnlyBesideAMemberThatKnowsNone() {
        var plain = model(Choir.then(""));
        var migrating = model(
                Choir.then("").edit("// rules", "final Migration fee = Migration.fill($.Singer.fee, singer -> 1);"));

        assertThatCode(() -> NodeEntry.requireUpgrade(plain, List.of(EARLIER))).doesNotThrowAnyException();
        assertThatCode(() -> NodeEntry.requireUpgrade(migrating, List.of(CURRENT)))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> NodeEntry.requireUpgrade(migrating, List.of(CURRENT, EARLIER)))
                .hasFieldOrPropertyWithValue("code", "KON-1210")
                .hasMessageContaining("this release has a migration, and b:1 runs a version of Kontor before 0.4.0");
    }

    @Test
    void soIsACompositeIndex() {
        var indexed = model(Choir.then("").edit("@Noun public", "@Noun @IndexedBy({\"voice\", \"fee\"}) public"));

        assertThatThrownBy(() -> NodeEntry.requireUpgrade(indexed, List.of(EARLIER)))
                .hasMessageContaining("this release has an @IndexedBy");
    }

    @Test
    void editionTwoIsRefusedBesideAMemberThatWouldIgnoreIt() {
        var second = model(Choir.then("").edit("public final class", "@KontorEdition(2) public final class"));

        assertThatThrownBy(() -> NodeEntry.requireUpgrade(second, List.of(CURRENT)))
                .hasMessageContaining("a:1 runs a version of Kontor before 0.5.0");
        assertThatCode(() -> NodeEntry.requireUpgrade(
                        second, List.of(new Announcement("c:1", true, Map.of("editions", "known")))))
                .doesNotThrowAnyException();
    }
}

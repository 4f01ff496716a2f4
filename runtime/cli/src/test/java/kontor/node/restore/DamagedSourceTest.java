package kontor.node.restore;

import static kontor.kernel.port.Futures.await;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.Map;
import java.util.stream.Stream;
import kontor.kernel.message.Ids;
import kontor.kernel.port.Meters;
import kontor.node.OpenStore;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.node.cli.CommandLines.Printed;
import kontor.node.config.NodeConfig;
import kontor.store.journal.PlainJournal.Bounds;
import kontor.store.journal.StoreExtension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damage that a store had before its backup is in every moment, and must not cost the rest of the store. */
@Tag("slow")
final class DamagedSourceTest {
    private static final Sources CLUB = Sources.of("club", "Club")
            .type("club.Member", "@Noun public record Member(String id, @Personal String name) {}")
            .type("club.Club", "public final class Club implements Business {}");

    @TempDir
    Path folder;

    @Test
    void aBrokenHistoryALostKeyAndALostJarAreNamedAndCanBeAccepted() throws Exception {
        var jar = CLUB.jar(folder);
        try (var stage = new Stage(folder, jar, "")) {
            Stream.of("ada", "bob", "cyd")
                    .forEach(id -> stage.operator().write("POST", "/db/Member/" + id, "{'name':'Sir" + id + "'}"));
        }
        alterTheLastEvent();
        var key = Ids.hash("person", "Member", "bob");
        Files.delete(folder.resolve("data/personal-keys/" + key.substring(0, 2) + "/" + key + ".key"));
        try (var stage = new Stage(folder, jar, "kontor.backup.to = \"" + folder.resolve("backup") + "\"")) {
            var store = StoreExtension.get(stage.node().system()).store();
            Operator.await(
                    store::figures,
                    all -> all.get("store_backup_bases_total") > 0 && all.get("store_backup_lag_seconds") == 0);
        }

        var refused = restore("second");
        assertThat(refused.exit()).isOne();
        assertThat(refused.err()).contains("'cyd'", "Member 'bob' needs it", "KON-3723", "--accept-damage");

        var accepted = restore("second", "--accept-damage");
        assertThat(accepted.exit()).as(accepted.err()).isZero();
        assertThat(accepted.err()).contains("'cyd'", "Member 'bob' needs it");
        assertThat(accepted.out()).contains("has the damage", "starts paused").doesNotContain("intact");
        try (var stage = new Stage(folder.resolve("second"), jar, "")) {
            assertThat(stage.operator().get("/db/Member/ada").toString()).contains("Sirada");
            stage.operator().write("POST", "/db/Member/bob/forget", "");
            assertThat(stage.operator().get("/db/Member").toString()).contains("Sirada", "bob", "Sircyd");
        }

        loseTheJars();
        assertThat(restore("third").err()).contains("no history is verified", "KON-1035", "--accept-damage");
        assertThat(restore("third", "--accept-damage", "--json").json().path("problems"))
                .hasSize(2);
    }

    private void alterTheLastEvent() throws Exception {
        try (var db = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("data/kontor.db"));
                var statement = db.createStatement()) {
            statement.executeUpdate(
                    "UPDATE k_event SET time = time + 1000 WHERE event = (SELECT max(event) FROM k_event)");
        }
    }

    private void loseTheJars() {
        var config = NodeConfig.load(folder.resolve("kontor.conf"), Map.of()).withData(folder.resolve("data"));
        try (var store = OpenStore.withoutNouns(config, Meters.NONE)) {
            await(store.plain().snapshotNames(null, 100)).stream()
                    .filter(name -> name.startsWith("kontor|jar|"))
                    .forEach(name -> await(store.plain().deleteSnapshots(name, new Bounds(0, Long.MAX_VALUE, 0, 0))));
        }
    }

    private Printed restore(String home, String... more) {
        var words = Stream.of("restore", "--from", folder.resolve("backup"), "--data", folder.resolve(home + "/data"));
        return kontor(
                Stream.concat(words, Stream.of(more)).map(Object::toString).toArray(String[]::new));
    }
}

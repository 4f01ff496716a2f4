package kontor.node.operations;

import static kontor.node.operations.Installation.keysIn;
import static kontor.node.operations.Installation.storageIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.node.config.NodeConfig;
import kontor.node.internal.Folders;
import kontor.node.restore.Identity;
import kontor.store.spi.JournalDocument;
import kontor.store.spi.JournalName;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy owns the storage that it has filled or was given, and no other. */
@Tag("slow")
final class OwnStorageTest {
    @TempDir
    Path folder;

    @Test
    void stagingLeavesUnmarkedKeysToProductionUnlessItIsGivenThem() throws Exception {
        var production = Installation.embedded(folder, keysIn(folder));
        try (var running = production.start()) {
            running.enter("ada", "Adalind");
            running.enter("bob", "Bobrik");
        }
        var marker = folder.resolve("keys/owner.json");
        Files.delete(marker);
        var copy = production.copy();

        assertThat(copy.succeeds("use-as", "staging").out()).contains("has no marker");
        try (var staging = copy.start()) {
            assertThat(staging.erase("ada")).isEqualTo("409 KON-3742");
        }
        try (var running = production.start()) {
            assertThat(running.isPaused()).isFalse();
            running.assertHas("ada", "Adalind");
            assertThat(running.erase("bob")).isEqualTo("204");
        }

        assertThat(copy.run("use-as", "staging", "--own", "key").err()).contains("expected some of");
        assertThat(copy.run("use-as", "staging", "--own", "keys").err()).contains("KON-3742");
        Files.writeString(marker, "{");
        assertThat(production.run("doctor").out()).contains("unreadable marker");
        production.succeeds("use-as", "production");
        assertThat(production.run("doctor").out()).doesNotContain("another copy");

        Files.delete(marker);
        copy.succeeds("use-as", "staging", "--own", "keys");
        try (var staging = copy.start()) {
            assertThat(staging.erase("ada")).isEqualTo("204");
        }
    }

    @Test
    void stagingOwnsWhatARestoreOrAMoveHasFilledForItAndNothingOfAStoppedProduction() throws Exception {
        var production = Installation.on(PostgresServer.shared(), folder, storageIn(folder) + keysIn(folder));
        try (var running = production.start()) {
            running.enter("ada", "Adalind");
            production.succeeds("backup");
        }
        var sharing = production.emptied();
        var separate = production.emptied().with(allIn("separate"));
        for (var copy : List.of(sharing, separate)) {
            copy.succeeds("restore", "--from", folder.resolve("backup"));
            copy.succeeds("use-as", "staging");
        }
        assertThat(separate.succeeds("use-as", "staging").out()).doesNotContain("another copy");
        var moved = Installation.embedded(folder, keysIn(folder.resolve("moved")));
        separate.succeeds("move", "--to", moved.conf());

        try (var staging = moved.start()) {
            assertThat(staging.erase("ada")).isEqualTo("204");
        }
        try (var staging = sharing.start()) {
            assertThat(staging.erase("ada")).isEqualTo("409 KON-3742");
            staging.assertHas("ada", "Adalind");
        }
    }

    @Test
    void aFolderWithoutAnIdentityTakesItsKeysInPlaceAndNotAsACopy() throws Exception {
        var production = Installation.embedded(folder, keysIn(folder));
        try (var running = production.start()) {
            running.enter("ada", "Adalind");
        }
        leaveAsVersion020(production);

        try (var undeclared = production.copy().start()) {
            assertThat(undeclared.erase("ada")).isEqualTo("409 KON-3742");
        }
        try (var upgraded = production.start()) {
            assertThat(upgraded.erase("ada")).isEqualTo("204");
        }
    }

    @Test
    void aDumpWithoutAnIdentityLeavesTheStorageToItsOriginalWhichMayOnceHaveBeenADump() throws Exception {
        var first = Installation.on(PostgresServer.shared(), folder, storageIn(folder) + keysIn(folder));
        try (var running = first.start()) {
            running.enter("ada", "Adalind");
        }
        var production = first.copy();
        try (var running = production.start()) {
            running.assertHas("ada", "Adalind");
        }
        leaveAsVersion020(production);
        Folders.delete(folder.resolve("files/owners"));
        Folders.delete(folder.resolve("backup/owners"));
        var dump = production.copy();

        assertThat(dump.run("doctor").out()).contains("has no marker");
        assertThat(production.run("doctor").out()).doesNotContain("has no marker");
        Files.writeString(
                Files.createDirectories(folder.resolve("backup/archives")).resolve("earlier"), "data");
        assertThat(dump.run("backup").err()).contains("KON-3721");
        try (var undeclared = dump.start()) {
            assertThat(undeclared.erase("ada")).isEqualTo("409 KON-3742");
        }
        try (var upgraded = production.start()) {
            assertThat(upgraded.erase("ada")).isEqualTo("204");
        }
    }

    private void leaveAsVersion020(Installation production) throws Exception {
        Files.delete(folder.resolve("keys/owner.json"));
        var config = NodeConfig.load(production.conf(), Map.of());
        try (var store = config.store().asItIs(config.site())) {
            new JournalDocument<>(store.plain(), JournalName.IDENTITY.text(), Identity.class, Identity.FIRST)
                    .update(_ -> new Identity("", Identity.Role.ORIGINAL, List.of(), false));
        }
    }

    private String allIn(String name) {
        return storageIn(folder.resolve(name)) + keysIn(folder.resolve(name));
    }

    @Test
    void aServerAtAnotherAddressIsACloneWithNewStorageAndAFailoverWithItsOwnOrAReplica() throws Exception {
        try (var server = PostgresServer.create()) {
            var production = Installation.on(server, folder, storageIn(folder.resolve("east")));
            production.start().close();
            try (var clone = server.snapshot();
                    var standby = server.snapshot()) {
                clone.start();
                try (var staging = production
                        .on(clone)
                        .with(storageIn(folder.resolve("staging")))
                        .start()) {
                    assertThat(staging.isPaused()).isTrue();
                }

                standby.start();
                assertThat(production.on(standby).run("doctor").out()).doesNotContain("is a copy");
                var replica = Files.move(folder.resolve("east"), folder.resolve("west"));
                try (var promoted =
                        production.on(standby).with(storageIn(replica)).start()) {
                    assertThat(promoted.isPaused()).isFalse();
                }
            }
        }
    }

    @Test
    void aNodeWithOtherFileStorageIsRefusedBetweenTwoRareMarkers() throws Exception {
        var first = Installation.on(
                PostgresServer.shared(), folder, storageIn(folder) + "kontor.backup.interval = 1 minute");
        try (var _ = first.start()) {
            assertThatThrownBy(first.sibling(storageIn(folder.resolve("other")))::start)
                    .hasMessageContaining("the running nodes do not use");
        }
    }
}

package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.node.JournalKeyRing;
import kontor.node.access.Caller;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Acknowledged changes of keys survive {@code kill -9}, and no file has a secret. */
class KeysKillNineIT {
    @Test
    void aNewKeyAndARevocationSurvive(@TempDir Path folder) throws IOException {
        String admin;
        String revoked;
        try (var node = NodeProcess.start(folder, List.of(), Map.of())) {
            var local = new Caller(node.url().toString(), "");
            revoked = local.post("/keys", "{'name':'shop','roles':['reader']}").at("/key");
            admin = local.post("/keys", "{'name':'ada','roles':['admin']}").at("/key");
            assertThat(local.with(admin).post("/keys/shop/revoke", "").status()).isEqualTo(200);
            node.kill();
            assertThat(node.log()).contains("ada revoked the key \"shop\"");
        }
        List<Path> files;
        try (var all = Files.walk(folder)) {
            files = all.filter(Files::isRegularFile).toList();
        }
        for (var file : files) {
            var content = Files.readString(file, StandardCharsets.ISO_8859_1);
            assertThat(List.of(admin, revoked)).as(file.toString()).noneMatch(content::contains);
        }
        try (var store = EmbeddedStore.open(folder.resolve("data"), List.of(), 128, Settings.standard())) {
            var keys = JournalKeyRing.keys(store);
            assertThat(keys.ring().closed()).isTrue();
            assertThat(keys.holder(admin)).isNotNull();
            assertThat(keys.holder(revoked)).isNull();
        }
    }
}

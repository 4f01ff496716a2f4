package kontor.node.restore;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.node.webhook.Partner;
import kontor.seeds.TakesMinutes;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A partner of a node on Cassandra, through a rename, a restore and forgetting. */
@Tag("slow")
@TakesMinutes
final class PartnersOnCassandraTest {
    private static final Sources CLUB = Sources.of("club", "Club")
            .type("club.Member", "@Noun public record Member(String id, @Personal String name) {}")
            .type("club.Club", "public final class Club implements Business {}");

    @TempDir
    Path folder;

    @AutoClose
    private final Partner partner = new Partner();

    @Test
    void itKeepsItsNamesGetsMarkedIdsAndLosesItsAnswer() throws Exception {
        try (var cassandra = CassandraServer.create(folder.resolve("cassandra"))) {
            cassandra.start();
            var settings = settings(cassandra.address().getPort());
            String subscription;
            try (var stage = new Stage(folder, CLUB, settings)) {
                var body = "{'url':'" + partner.url() + "','events':['Member.created'],'queues':1}";
                subscription = stage.operator()
                        .write("POST", "/subscriptions", body)
                        .get("id")
                        .asText();
            }
            var declared = kontor(
                    "after-restore",
                    "--conf",
                    folder.resolve("kontor.conf").toString(),
                    "--data",
                    folder.resolve("data").toString());
            assertThat(declared.out()).as(declared.err()).contains("KON-3072", subscription);

            try (var stage = new Stage(folder, CLUB.edit("String name", "@Was(\"name\") String called"), settings)) {
                assertThat(stage.node().isPaused()).isTrue();
                stage.operator().write("POST", "/resume", "");
                refuseAndForget(stage.operator(), "/db/WebhookDelivery/" + subscription + ".0.1");
            }
        }
    }

    private void refuseAndForget(Operator desk, String delivery) {
        partner.answers(_ -> 410);
        partner.explains(request -> request.json().get("data").toString());
        desk.write("POST", "/db/Member/zoe", "{'called':'Zebulonia'}");

        var error = await(() -> desk.get(delivery).at("/state/error"), JsonNode::isTextual);
        assertThat(error.asText()).contains("\"name\":\"Zebulonia\"");
        assertThat(partner.refused().getFirst().json().get("id").asText()).startsWith("Member.created/zoe/1~");
        desk.write("POST", "/db/Member/zoe/forget", "");
        assertThat(desk.get(delivery + "/history").toString())
                .contains("[forgotten]")
                .doesNotContain("Zebulonia");
    }

    private String settings(int cassandra) throws IOException {
        return Partner.ALLOWED + """
                kontor.store { kind = cassandra, cassandra { contact-points = "127.0.0.1:%d", datacenter = datacenter1, keyspace = club } }
                kontor.cluster { host = "127.0.0.1", port = %d, seeds = "127.0.0.1:%<d" }
                kontor.personal.keys = "%s"
                """.formatted(cassandra, FreePorts.one(), folder.resolve("keys"));
    }
}

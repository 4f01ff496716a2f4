package kontor.node.restore;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import kontor.node.KontorNode;
import kontor.node.access.Caller;
import kontor.node.change.Operator;
import kontor.node.webhook.Partner;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A paused node, as a partner and an operator see it. */
@Tag("slow")
final class PausedTest {
    @TempDir
    Path folder;

    @AutoClose
    private final Partner partner = new Partner();

    @AutoClose
    private final Mailbox mailbox = new Mailbox();

    @Test
    void nothingLeavesUntilItIsResumedAndThenEachThingOnce() throws Exception {
        var inn = Inn.in(folder, partner, mailbox);
        String nap;
        try (var node = inn.start("data")) {
            var desk = new Operator(node.url());
            desk.write("POST", "/subscriptions", "{'url':'" + partner.url() + "','events':['Guest.created']}");
            nap = desk.send("Guest.napped", "{'id':'ada'}");
            await(() -> state(desk, nap), List.of("sleeping", "completed")::contains);
        }
        var before = partner.taken();
        List<String> ticks;
        try (var node = KontorNode.startPaused(inn.config("data", ""), inn.businesses())) {
            var desk = new Operator(node.url());
            ticks = ticks(desk);
            actWhilePaused(desk, new Caller(node.url(), ""));
        }
        var where = folder.resolve("data").toString();
        var conf = folder.resolve("data.conf").toString();
        assertThat(kontor(
                                "doctor",
                                "--data",
                                where,
                                "--conf",
                                conf,
                                "--business",
                                inn.jar().toString())
                        .out())
                .contains("paused by ./kontor run --paused");

        try (var node = inn.start("data")) {
            var desk = new Operator(node.url());
            node.deploy(Inn.withAlarm(folder, partner));
            var due = Instant.now().plusSeconds(4);
            await(Instant::now, due::isBefore);
            assertThat(partner.taken()).isEqualTo(before);
            assertThat(mailbox.recipients()).isEmpty();
            assertThat(ticks(desk)).isEqualTo(ticks);
            assertThat(desk.get("/runs?rule=Inn.alarm").get("items")).isEmpty();

            assertThat(kontor("resume", "--url", node.url()).out())
                    .startsWith("resumed at")
                    .isEqualTo(kontor("resume", "--url", node.url()).out());
            desk.awaitState(nap, "completed");
            partner.awaitTaken(4);
            await(mailbox::recipients, all -> !all.isEmpty());
            await(() -> ticks(desk), later -> !later.equals(ticks));
            await(() -> desk.get("/runs?rule=Inn.alarm").get("items"), all -> !all.isEmpty());
            assertThat(desk.get("/health/ready").has("paused")).isFalse();
        }
        assertThat(Inn.told(partner)).containsExactlyInAnyOrder("napped ada", "rang bob", "rang dan");
        assertThat(partner.taken()).hasSize(4);
        assertThat(mailbox.recipients()).containsExactly("desk@example.com");
    }

    private static void actWhilePaused(Operator desk, Caller caller) {
        assertThat(caller.get("/health/ready").status()).isEqualTo(200);
        assertThat(caller.get("/health/ready").at("/paused")).isEqualTo("true");
        assertThat(caller.get("/metrics").text()).contains("kontor_paused 1");
        assertThat(caller.get("/pause").at("/cause")).isEqualTo("start");

        desk.write("POST", "/db/Guest/bob", "{'email':'bob@example.com'}");
        desk.send("Guest.rang", "{'id':'bob'}");
        desk.send("Email.send", "{'to':'desk@example.com','subject':'Hello','body':'There'}");
        var cancelled = desk.send("Guest.rang", "{'id':'eve'}");
        assertThat(desk.write("POST", "/runs/" + cancelled + "/cancel", "")
                        .get("state")
                        .asText())
                .isEqualTo("cancelled");
        var waiting = caller.post("/events", "{'type':'Guest.rang','data':{'id':'dan'}}", "Prefer", "wait=60");
        assertThat(waiting.status()).isEqualTo(202);

        var command = caller.post(
                "/events", "{'id':'c1','type':'API.generateKey','data':{'account':'a'}}", "Prefer", "wait=60");
        assertThat(command.status()).isEqualTo(503);
        assertThat(command.at("/code")).isEqualTo("KON-3740");
        assertThat(caller.get("/events/c1").status()).isEqualTo(404);
    }

    private static String state(Operator desk, String run) {
        return desk.get("/runs/" + run).path("state").asText();
    }

    private static List<String> ticks(Operator desk) {
        return desk.get("/runs?rule=Inn.clock")
                .get("items")
                .valueStream()
                .map(run -> run.get("id").asText())
                .toList();
    }
}

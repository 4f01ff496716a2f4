package kontor.node.change;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kontor.node.access.Caller;
import kontor.node.policy.Ticketing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node keeps a run's tokens and codes through restarts and releases, and does not show them to its readers. */
@Tag("slow")
class RecordedTokensTest {
    private static final Sources DESK =
            Sources.of("desk", "Desk").type("desk.Client", """
                    @Noun public record Client(String id, String reversed) {
                        @Verb("joined") public record Job(@Subject String id, String code) {}
                        @Verb(reply = Link.class) public record Invite(String id) {}
                        public record Link(String url, long pin) {}
                    }""").type("desk.Desk", """
                    public final class Desk implements Business {
                        static String reversed(String text) { return new StringBuilder(text).reverse().toString(); }
                        final Rule invite = on($.Client.invite, it -> new Client.Link("/" + user.newToken(), Long.parseLong(user.newCode(11))));
                        final Rule join = on($.Client.joined, job -> {
                            var token = user.newToken();
                            var code = user.newCode(11);
                            all(List.of(1), atOnce(1), one -> { db.find($.Client, token); });
                            db.count($.Client, where($.Client.reversed.is("x%20" + code)));
                            step("number", Long.class, key -> Long.parseLong(code));
                            step("text", String.class, key -> "sent " + code);
                            db.create($.Client, new Client(job.id(), reversed(token + " " + code)));
                            sleep(days(1));
                            db.create($.Client, new Client("old", token + " " + code));
                        });
                    }""");

    @TempDir
    Path folder;

    private Path export(Caller caller, String run) throws IOException {
        return Files.writeString(
                folder.resolve("run.ndjson"),
                caller.get("/runs/" + run + "/export").text());
    }

    private String backtest(Caller caller) {
        return kontor(
                        "backtest",
                        "--since",
                        "1d",
                        "--business",
                        DESK.jar(folder).toString(),
                        "--url",
                        caller.url(),
                        "--key",
                        caller.key())
                .toString();
    }

    private static void await(Ticketing site, String run, String state) {
        Caller.await(() -> site.root().get("/runs/" + run).at("/state").equals(state));
    }

    private static void assertHidden(Caller reader, String[] values) {
        var paths = new ArrayList<>(
                List.of("/runs", "/events", "/inventory/runs/Desk.join", "/inventory/log", "/inventory/open"));
        reader.get("/runs").each("id").forEach(id -> paths.addAll(List.of("/runs/" + id, "/runs/" + id + "/export")));
        for (var path : paths) {
            var answer = reader.get(path);
            assertThat(answer.status()).as(path).isEqualTo(200);
            assertThat(answer.text()).as(path).doesNotContain(values).doesNotContain("kontor:arguments");
        }
    }

    @Test
    void onlyTheRuleAndAnAdministratorsToolsGetThem() throws Exception {
        String run;
        String drawn;
        try (var site = new Ticketing(folder, DESK, "")) {
            var root = site.root();
            var reader = site.key("reader", "'reader'", "{}");
            run = root.post("/events", "{'type':'Client.joined','data':{'id':'a','code':''}}")
                    .at("/runs/0/id");
            await(site, run, "sleeping");
            drawn = new StringBuilder(root.get("/db/Client/a").at("/state/reversed"))
                    .reverse()
                    .toString();

            assertThat(drawn).matches("[0-9a-f]{32} [0-9]{11}");
            assertHidden(reader, drawn.split(" ", 2));
            assertThat(root.get("/runs/" + run).text()).contains("[secret token]", "sent [secret code]");
            DESK.rehearse(folder).replay(export(root, run));
            var hidden = export(reader, run);
            assertThat(Files.readString(hidden)).contains("\"hash\":\"\"");
            assertThatThrownBy(() -> DESK.rehearse(folder).replay(hidden))
                    .hasMessageContainingAll("cannot tell", "as an administrator");
            assertThat(backtest(root)).contains("2 runs: no difference.").doesNotContain("@Secret");
            assertThat(backtest(reader)).contains("reads a @Secret result");

            var link = root.post("/verbs/Client.invite", "{'id':'b'}").json();
            assertHidden(reader, new String[] {
                link.findValue("url").asText(), link.findValue("pin").asText()
            });
        }
        try (var site = new Ticketing(folder, DESK.edit("\"old\"", "\"new\""), "")) {
            site.root().post("/runs/" + run + "/wake", "");
            await(site, run, "completed");
            assertThat(site.root().get("/db/Client/new").at("/state/reversed")).isEqualTo(drawn);
        }
    }
}

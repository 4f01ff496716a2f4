package kontor.node.change;

import static kontor.node.change.Logged.logOf;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kontor.node.access.Caller;
import kontor.node.policy.Ticketing;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** The stack trace of a failure, and who gets to see it. */
@Tag("slow")
@ResourceLock(Resources.SYSTEM_ERR)
class FailedRunsTest {
    private static final String SECRET = "tok_of_the_busy_till";

    @TempDir
    Path folder;

    private Stage start() throws Exception {
        var secret = Files.writeString(folder.resolve("secret"), SECRET);
        return new Stage(folder, Till.SOURCES, "kontor { shards = 4, secrets.till.file = \"" + secret + "\" }");
    }

    private static String stackTrace(Operator till, String run) {
        return till.get("/runs/" + run).path("stackTrace").asText();
    }

    @Test
    void everyKindOfFailureKeepsItsFramesThroughARestart() throws Exception {
        List<String> runs;
        String missing;
        String asking;
        try (var stage = start()) {
            runs = List.of("plain", "stepped", "insistent", "undone", "keyed").stream()
                    .map(verb -> Till.fail(stage.operator(), verb, verb))
                    .toList();
            missing = Till.fail(stage.operator(), "missing", "none");
            asking = Till.fail(stage.operator(), "asks", "asks");
        }
        try (var stage = start()) {
            var till = stage.operator();
            for (var run : runs) {
                assertThat(stackTrace(till, run))
                        .startsWith("java.lang.IllegalArgumentException: unreadable\n\tat till.Codes.read(Codes.java:")
                        .contains("(Till.java:", "Caused by: java.lang.NumberFormatException")
                        .doesNotContain("kontor.");
            }
            assertThat(stackTrace(till, missing)).startsWith("In the business's code:\n\tat till.Till.");
            assertThat(stackTrace(till, asking))
                    .as("another rule's frames")
                    .contains("Till.java")
                    .doesNotContain("till.Codes");
            assertThat(till.get("/runs").toString()).doesNotContain("stackTrace");
            assertThat(kontor("runs", runs.getFirst(), "--url", till.url()).out())
                    .contains("\tat till.Codes.read(");
        }
    }

    @Test
    void aSecretIsStruckTheLogHasNoMessagesAndErasureRemovesTheStackTrace() throws Exception {
        var log = logOf(() -> {
            try (var stage = start()) {
                var till = stage.operator();
                till.write("POST", "/db/Guest", "{'id':'ada','name':'Adalind Lovelace'}");
                var run = Till.fail(till, "named", "ada");
                Till.fail(till, "named", "ada");
                assertThat(stackTrace(till, run)).contains("Adalind Lovelace [secret till]");

                assertThat(kontor("forget", "Guest", "ada", "--url", till.url()).exit())
                        .isZero();
                assertThat(till.get("/runs/" + run).toString()).doesNotContain("Adalind", "stackTrace");
                assertThat(kontor("export", "--run", run, "--url", till.url()).out())
                        .contains(run)
                        .doesNotContain("Adalind");
            }
        });

        assertThat(log).contains("Caused by: java.lang.NumberFormatException\n").doesNotContain("Adalind", SECRET);
        assertThat(log.split("\n(?=\\d)"))
                .as("the entries with frames, of two runs that fail alike")
                .filteredOn(entry -> entry.contains("Till.named") && entry.contains("\tat "))
                .singleElement()
                .asString()
                .contains("till.Codes.read");
    }

    @Test
    void aCallerWhoOnlyOperatesARuleGetsNeitherStackTracesNorSubjects() throws Exception {
        try (var site = new Ticketing(folder, Till.SOURCES, "")) {
            var run = site.root()
                    .post("/events", "{'type':'Sale.plain','data':{'id':'s-1','code':'x'}}", "Prefer", "wait=20")
                    .at("/runs/0/id");
            site.root().post("/events", "{'type':'Sale.slow','data':{'id':'s-2','code':'x'}}");
            Caller reader = site.key("reader", "'read:business:Till'", "{}");
            Caller operator = site.key("operator", "'operate'", "{}");

            assertThat(reader.get("/runs/" + run).at("/stackTrace")).contains("Codes.java");
            assertThat(reader.get("/runs?subject=s-1").each("id")).containsExactly(run);
            assertThat(reader.get("/runs/" + run + "/export").status()).isEqualTo(403);
            assertThat(operator.get("/runs/" + run).text()).contains("KON-5001").doesNotContain("Codes.java");
            assertThat(operator.get("/runs?subject=s-1").each("id")).isEmpty();
            assertThat(site.root().get("/events?subject=s-1").each("type")).contains("Sale.plain");
            assertThat(site.key("keyed", "'read:Sale.keyed'", "{}")
                            .get("/events?subject=s-1&limit=1")
                            .text())
                    .isEqualTo(site.root().get("/events?subject=nobody").text());
        }
    }

    @Test
    void theRunsOfASubjectAreFoundOnTheFirstPageBehindManyOthers() throws Exception {
        try (var stage = start()) {
            var till = stage.operator();
            var old = Till.fail(till, "plain", "1");
            Till.fail(till, "branched", "other");
            for (int i = 0; i < 210; i++) {
                till.send("Sale.keyed", "{'id':'k-" + i + "','code':'1'}");
            }

            var first = till.get("/runs?subject=1&limit=1");
            assertThat(first.at("/items/0/id").asText()).isEqualTo(old);
            assertThat(kontor("runs", "--subject", "1", "--limit", "1", "--url", till.url())
                            .out())
                    .contains(old);
            assertThat(till.get("/events?subject=1&limit=1")
                            .at("/items/0/runs/0/id")
                            .asText())
                    .isEqualTo(old);
            assertThat(till.get("/events?subject=1&type=Sale.keyed").get("items"))
                    .isEmpty();
            assertThat(kontor("events", "--subject", "1", "--since", "1h", "--url", till.url())
                            .out())
                    .contains("Sale.plain")
                    .doesNotContain("Sale.keyed");
        }
    }

    @Test
    void anExportFailsWhileAFileOfItsRunCannotBeRead() throws Exception {
        var files = folder.resolve("data/files");
        try (var site = new Ticketing(folder, Till.SOURCES, "")) {
            var root = site.root();
            var file = root.post("/files?name=a.json", "{}").at("/id");
            var event = "{'type':'Sale.plain','data':{'id':'s-1','code':'%s'}}".formatted(file);
            var export =
                    "/runs/" + root.post("/events", event, "Prefer", "wait=20").at("/runs/0/id") + "/export";
            assertThat(root.get(export).text()).contains("a.json");

            Files.move(files, folder.resolve("unmounted"));

            assertThat(root.get(export).status()).isEqualTo(503);
            assertThat(root.send("GET", export, "", "Prefer", "return=minimal").status())
                    .isEqualTo(200);
        }
    }
}

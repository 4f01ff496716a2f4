package kontor.node.change;

import static kontor.node.change.Logged.logOf;
import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.checkJar;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Settings, secrets and resources on a node, through restarts and releases. */
@Tag("slow")
@ResourceLock(Resources.SYSTEM_ERR)
class ProvisionsTest {
    private static final String TOKEN = "tok_9f8e7d6c5b4a3210";
    private static final String CHOIR = "choir@example.com";

    @TempDir
    Path folder;

    private static String with(String configuration) {
        return "kontor { shards = 8, " + configuration + " }";
    }

    @Test
    void aSleepingRunKeepsTheValueThatItHasReadWhenTheSettingChanges() throws Exception {
        var jar = Choir.then("mail(\"From \" + fee + \" to \" + setting(\"fee\", BigDecimal.class));")
                .edit("mail(\"Hello\");", "var fee = setting(\"fee\", BigDecimal.class); mail(\"Fee \" + fee);")
                .jar(folder);
        String run;
        try (var stage = new Stage(folder, jar, with("settings.fee = 2.50"))) {
            run = Choir.join(stage.operator(), "ada");
        }
        try (var stage = new Stage(folder, jar, with("settings.fee = 3.00"))) {
            var steps = stage.operator().finish(run).path("steps");

            stage.operator().awaitMails(CHOIR, List.of("Fee 2.50", "From 2.50 to 3.00"));
            assertThat(steps.get(0).path("kind").asText()).isEqualTo("setting");
        }
    }

    @Test
    void aRunThatFailedForAMissingSettingGoesOnOnceItIsConfigured() throws Exception {
        var jar = Choir.then("mail(setting(\"song\"));")
                .edit("}); // rules", "}).retry(Retry.times(1));")
                .jar(folder);
        String run;
        try (var stage = new Stage(folder, jar, with("settings.songs = []"))) {
            run = Choir.join(stage.operator(), "ada");
            stage.operator().wake(run);

            assertThat(stage.operator().awaitState(run, "failed").path("error").toString())
                    .contains("KON-1240", "there is no setting 'song'; did you mean songs?");
        }
        try (var stage = new Stage(folder, jar, with("settings.song = Ave"))) {
            stage.operator().write("POST", "/runs/" + run + "/retry", "");

            stage.operator().awaitMails(CHOIR, List.of("Hello", "Ave"));
        }
    }

    @Test
    void theStartCheckAndDoctorNameWhatTheConfigurationLacks() throws Exception {
        var sources = Choir.then("step(\"crm\", key -> Crm.call()); setting(\"fee\", int.class); setting(\"song\");")
                .type("choir.Crm", "final class Crm { static void call() { secret(\"crm-token\"); } }");
        var jar = sources.jar(folder);
        var lacking = List.of("there is no secret 'crm-token'", "Crm.java:8", "there is no setting 'song'");
        var misfit = "the setting 'fee' cannot be read as Integer";
        var conf = folder.resolve("kontor.conf").toString();
        var data = folder.resolve("data").toString();

        var log = logOf(() -> {
            try (var stage = new Stage(folder, jar, "kontor.settings.fee = 2.50")) {
                var check = checkJar(stage.operator(), jar);
                assertThat(check.exit()).isOne();
                assertThat(check.json().path("configuration").toString()).contains(lacking);
            }
        });
        var withFile = kontor("check", "--business", jar.toString(), "--data", data, "--conf", conf);
        var withoutFile = kontor("check", "--business", jar.toString(), "--data", data);
        var doctor = kontor("doctor", "--business", jar.toString(), "--data", data, "--conf", conf, "--json");

        assertThat(List.of(log, withFile.out(), doctor.out()))
                .allSatisfy(said -> assertThat(said).contains(lacking).contains(misfit));
        assertThat(withFile.exit()).isOne();
        assertThat(doctor.exit()).isOne();
        assertThat(withoutFile.out()).contains(lacking).contains("--conf");
        assertThat(withoutFile.exit()).isZero();
    }

    @Test
    void theStartAndCheckWarnOfAMisspeltModel() throws Exception {
        var jar = Choir.then("ai.model(\"large\"); Critic.ask();")
                .type("choir.Critic", "final class Critic { static void ask() { ai.model(\"lagre\"); } }")
                .jar(folder);
        var key = Files.writeString(folder.resolve("key"), "unused");
        var settings = with("ai { default = small, providers.openai.key-file = \"" + key
                + "\", models { small { provider = openai, name = s }," + " large { provider = openai, name = l } } }");

        var log = logOf(() -> new Stage(folder, jar, settings).close());
        var check = kontor(
                "check",
                "--business",
                jar.toString(),
                "--data",
                folder.resolve("data").toString(),
                "--conf",
                folder.resolve("kontor.conf").toString());

        assertThat(List.of(log, check.out()))
                .allSatisfy(said -> assertThat(said)
                        .contains(
                                "KON-4412 choir.Critic: no configured provider serves the model 'lagre'",
                                "did you mean large?")
                        .doesNotContain("the model 'large'"));
        assertThat(check.exit()).isZero();
    }

    @Test
    void aSecretReachesNeitherTheLogNorTheDataFolder() throws Exception {
        var jar = Choir.then("""
                        step("crm", key -> {
                            org.slf4j.LoggerFactory.getLogger("crm").warn("calling with {}", secret("crm"));
                            throw new java.io.IOException("401 for " + secret("crm"));
                        });""")
                .edit("}); // rules", "}).retry(Retry.times(1));")
                .jar(folder, org.slf4j.Logger.class);
        var file = Files.writeString(folder.resolve("crm"), TOKEN + "\n");

        var log = logOf(() -> {
            try (var stage = new Stage(folder, jar, with("secrets.crm.file = \"" + file + "\""))) {
                var run = Choir.join(stage.operator(), "ada");
                stage.operator().wake(run);
                assertThat(stage.operator().awaitState(run, "failed").toString())
                        .contains("401 for [secret crm]");
            }
        });

        assertThat(log).contains("calling with [secret crm]").doesNotContain(TOKEN);
        try (var files = Files.walk(folder.resolve("data"))) {
            assertThat(files.filter(Files::isRegularFile))
                    .isNotEmpty()
                    .allSatisfy(one -> assertThat(Files.readString(one, StandardCharsets.ISO_8859_1))
                            .doesNotContain(TOKEN));
        }
    }

    @Test
    void aResourceIsSharedByItsReleaseAndClosedWhenTheNextOneRuns() throws Exception {
        var diary = Files.createFile(folder.resolve("clients.txt"));
        var first = Choir.then("step(\"call\", key -> client.get().note(\"used\"));")
                .edit(
                        "final Rule",
                        "final java.util.function.Supplier<Client> client = resource(Client::new); final Rule")
                .type("choir.Client", """
                        final class Client implements AutoCloseable {
                            Client() throws Exception { note("opened"); }
                            public void close() throws Exception { note("closed"); throw new Error("and fails"); }
                            void note(String what) throws Exception {
                                java.nio.file.Files.writeString(java.nio.file.Path.of("%s"), what + " first\\n",
                                        java.nio.file.StandardOpenOption.APPEND);
                            }
                        }""".formatted(diary));

        try (var stage = new Stage(folder, first, with("settings {}"))) {
            var operator = stage.operator();
            var runs = List.of(Choir.join(operator, "ada"), Choir.join(operator, "bo"), Choir.join(operator, "cy"));
            operator.finish(runs.get(0));
            operator.finish(runs.get(1));
            var second = first.edit(" first", " second").jar(folder);
            assertThat(checkJar(operator, second).exit()).isZero();
            stage.deploy(second);
            await(() -> lines(diary), notes -> notes.contains("closed first"));
            operator.finish(runs.get(2));
        }

        assertThat(lines(diary))
                .containsExactly(
                        "opened first",
                        "used first",
                        "used first",
                        "closed first",
                        "opened second",
                        "used second",
                        "closed second");
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // Tests of other classes log at the same time, so their lines are passed on.
}

package kontor.node.change;

import static kontor.node.cli.CommandLines.checkJar;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kontor.node.Businesses;
import kontor.node.KontorNode;
import kontor.testkit.FreePorts;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.slf4j.Logger;

/** Resources that a node opens before their release takes traffic. They note in a file when they are opened and closed. */
@Tag("slow")
class EagerResourcesTest {
    private static final Sources FIRST = Choir.then("step(\"use\", key -> this.hall.get());")
            .edit("}); // rules", """
                    });
                    final java.util.function.Supplier<Hall> hall = eagerResource(() -> new Hall("one", setting("notes")));
                    // rules""")
            .type("choir.Hall", """
                    record Hall(String name, String notes) implements AutoCloseable {
                        Hall {
                            note(notes, "open " + name);
                        }
                        public void close() {
                            note(notes, "close " + name);
                        }
                        static void note(String file, String line) {
                            try (var out = new java.io.FileWriter(file, true)) {
                                out.write(line + "\\n");
                            } catch (java.io.IOException e) {
                                throw new java.io.UncheckedIOException(e);
                            }
                        }
                    }""");

    private static final Sources BROKEN = FIRST.edit("\"one\"", "\"two\"").edit("// rules", """
            final java.util.function.Supplier<String> organ = eagerResource(() -> {
                org.slf4j.LoggerFactory.getLogger("organ").warn("trying {}", secret("organ"));
                throw new java.io.IOException("refused " + secret("organ"));
            });""");

    @TempDir
    Path folder;

    private String secret = "tok_of_the_old_organ";

    private Stage start(Sources sources) throws Exception {
        return start(folder, sources, "");
    }

    private Stage start(Path home, Sources sources, String more) throws Exception {
        return new Stage(
                Files.createDirectories(home),
                sources.jar(folder, Logger.class),
                more
                        + "\nkontor { shards = 4, settings.notes = \"%s\", secrets.organ.file = \"%s\" }"
                                .formatted(
                                        folder.resolve("notes"), Files.writeString(folder.resolve("secret"), secret)));
    }

    private List<String> notes() {
        try {
            return Files.exists(folder.resolve("notes")) ? Files.readAllLines(folder.resolve("notes")) : List.of();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void awaitNotes(String... lines) {
        Operator.await(this::notes, List.of(lines)::equals);
    }

    @Test
    void itIsOpenBeforeTheFirstStepAndClosedAfterTheNextOneIsOpen() throws Exception {
        try (var stage = start(FIRST)) {
            assertThat(notes()).containsExactly("open one");
            stage.operator().finish(Choir.join(stage.operator(), "ada"));
            var next = FIRST.edit("\"one\"", "\"two\"");
            assertThat(checkJar(stage.operator(), next.jar(folder)).exit()).isZero();
            assertThat(notes()).containsExactly("open one");

            stage.deploy(next);
            awaitNotes("open one", "open two", "close one");
            stage.deploy(next);
            awaitNotes("open one", "open two", "close one", "open two", "close two");
        }
    }

    @Test
    void aFailureRefusesTheDeploymentAndClosesWhatItHasOpened() throws Exception {
        try (var stage = start(FIRST)) {
            var run = Choir.join(stage.operator(), "ada");

            assertThatThrownBy(() -> stage.deploy(BROKEN.jar(folder, Logger.class)))
                    .hasFieldOrPropertyWithValue("code", "KON-1141")
                    .hasMessageContainingAll("Choir.organ", "refused [secret organ]");
            awaitNotes("open one", "open two", "close two");
            stage.operator().finish(run);
        }
        Files.delete(folder.resolve("notes"));

        assertThatThrownBy(() -> start(BROKEN).close()).hasFieldOrPropertyWithValue("code", "KON-1141");
        assertThat(notes()).containsExactly("open two", "close two");
        try (var stage = start(FIRST)) {
            assertThat(stage.operator().get("/releases").get("items")).hasSize(1);
        }
    }

    @Test
    @ResourceLock(Resources.SYSTEM_ERR)
    void aSecretThatIsLoggedDuringTheFirstStartIsStruck() throws Exception {
        // The log of this process strikes the secrets of all its earlier nodes, too.
        secret = "tok_of_the_first_start";

        var log = Logged.logOf(
                () -> assertThatThrownBy(() -> start(BROKEN).close()).hasMessageContaining("Choir.organ"));

        assertThat(log).contains("trying [secret organ]").doesNotContain(secret);
    }

    @Test
    @ResourceLock(Resources.SYSTEM_ERR)
    void aSecretInTheUncaughtExceptionOfAResourcesThreadIsStruck() throws Exception {
        secret = "tok_of_a_dying_thread";
        var dying = Choir.then("")
                .type("choir.Pool", """
                        final class Pool {
                            static String open(String token) throws InterruptedException {
                                Thread.startVirtualThread(() -> { throw new IllegalStateException("lost " + token); }).join();
                                return "";
                            }
                        }""")
                .edit(
                        "final Rule ",
                        "final java.util.function.Supplier<String> pool = eagerResource(() -> Pool.open(secret(\"organ\")));\nfinal Rule ");

        var log = Logged.logOf(() -> start(dying).close());

        assertThat(log).contains("lost [secret organ]").doesNotContain(secret);
    }

    @Test
    void aPausedNodeOpensNothing() throws Exception {
        var first = start(Choir.then(""));
        first.close();

        KontorNode.startPaused(first.node().config(), Businesses.load(List.of(FIRST.jar(folder))))
                .close();
        try (var stillPaused = start(FIRST)) {
            assertThat(stillPaused.node().isPaused()).isTrue();
            assertThat(notes()).isEmpty();
        }
    }

    @Test
    void aStagingSystemThatMayExecuteNoStepsOpensNothing() throws Exception {
        start(Choir.then("")).close();
        var conf = folder.resolve("kontor.conf").toString();
        var declared = kontor(
                "use-as",
                "staging",
                "--conf",
                conf,
                "--data",
                folder.resolve("data").toString());
        assertThat(declared.exit()).as(declared.err()).isZero();

        try (var stage = start(Choir.then(""))) {
            stage.operator().write("POST", "/resume", "");
            stage.deploy(FIRST);
            assertThat(notes()).isEmpty();
        }
        start(folder, FIRST, "kontor.staging.allow-calls = [step]").close();
        assertThat(notes()).containsExactly("open one", "close one");
    }

    @Test
    void aNodeOfAClusterOpensTheResourcesOfTheReleaseThatItFollowsOrFollowsWithoutThem() throws Exception {
        var server = PostgresServer.shared();
        var store =
                "kontor { store.postgres.url = \"%s?user=%s&password=%s\", personal.keys = \"%s\" }\nkontor.cluster.port = "
                        .formatted(
                                server.url(server.newDatabase()),
                                PostgresServer.USER,
                                server.password(),
                                folder.resolve("keys"));
        // Only the node that deploys this release finds no such file.
        var once = FIRST.edit("\"one\"", "\"two\"")
                .edit(
                        "new Hall(",
                        "{ java.nio.file.Files.createFile(java.nio.file.Path.of(setting(\"notes\") + 2)); return new Hall(")
                .edit("setting(\"notes\")));", "setting(\"notes\")); });");
        try (var follower = start(folder.resolve("a"), Choir.then(""), store + FreePorts.one());
                var deployer = start(folder.resolve("b"), FIRST, store + FreePorts.one())) {
            awaitNotes("open one", "open one");

            var release = deployer.deploy(once).release();
            Operator.await(
                    () -> follower.operator().get("/releases").get("running").asText(), release::equals);
            assertThat(notes()).containsOnlyOnce("open two");
        }
    }

    @Test
    void oneThatNoBusinessHoldsIsRefusedInsteadOfOpeningLate() throws Exception {
        var hidden = Choir.then("step(\"use\", key -> Shed.TOOL.get());")
                .type(
                        "choir.Shed",
                        "class Shed { static final java.util.function.Supplier<String> TOOL = eagerResource(() -> \"\"); }");
        try (var stage = start(hidden)) {
            var run = Choir.join(stage.operator(), "ada");
            stage.operator().wake(run);

            assertThat(stage.operator().awaitState(run, "failed").get("error").toString())
                    .contains("KON-2522", "in no field of a business");
        }
    }
}

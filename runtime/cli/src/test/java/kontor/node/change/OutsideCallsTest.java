package kontor.node.change;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import kontor.kernel.guard.Fence;
import kontor.kernel.release.ChangeReport;
import kontor.node.Businesses;
import kontor.node.cli.CommandLines.Printed;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Four runs sleep, three of them after writing to a file outside a step. Trying a release adds nothing to the file. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Set before the first test.
class OutsideCallsTest {
    private static final String LOADING = "/* loading */";

    @TempDir
    static Path folder;

    private static Path ledger;
    private static Sources yard;
    private static Stage stage;
    private static String edited;

    @BeforeAll
    static void sleep() throws IOException, InterruptedException {
        ledger = folder.resolve("ledger");
        yard = Sources.of("hire", "Yard")
                .type("hire.Job", "@Noun public interface Job { @Verb(\"started\") record Start(String id) {} }")
                .type("books.Books", """
                        public class Books {
                            public static final String FILE = "%s";
                            public static void post() {
                                try (var out = new java.io.FileOutputStream(FILE, true)) { out.write(1); }
                                catch (java.io.IOException e) { throw new IllegalStateException(e); }
                            }
                        }""".formatted(ledger))
                .type("hire.Yard", """
                        public final class Yard implements Business {
                            /* loading */
                            static void hidden() {
                                try { Class.forName("books.Books").getMethod("post").invoke(null); } catch (Throwable e) {}
                            }
                            final Rule seen = on($.Job.started, job -> { books.Books.post(); sleep(days(1)); });
                            final Rule unseen = on($.Job.started, job -> { hidden(); sleep(days(1)); });
                            final Rule reflected = on($.Job.started, job -> {
                                try (var out = java.io.FileOutputStream.class.getConstructor(String.class, boolean.class)
                                        .newInstance(books.Books.FILE, true)) { out.write(1); }
                                sleep(days(1));
                            });
                            final Rule tidy = on($.Job.started, job -> {
                                Yard.class.getResource("Yard.class").openStream().close();
                                step("post", key -> books.Books.post());
                                sleep(days(1));
                            });
                        }""");
        stage = new Stage(folder, yard);
        var operator = stage.operator();
        operator.write("POST", "/events", "{'type':'Job.started','data':{'id':'j'}}")
                .get("runs")
                .forEach(run -> operator.awaitState(run.get("id").asText(), "sleeping"));
        edited = yard.file("note", "edited").jar(folder).toString();
    }

    @AfterAll
    static void stop() {
        stage.close();
    }

    private static Printed check(String jar, String... options) {
        var all = new ArrayList<>(List.of("check", "--business", jar));
        all.addAll(List.of(options));
        return kontor(all.toArray(String[]::new));
    }

    private static String url() {
        return stage.node().url();
    }

    @Test
    void aCheckNamesTheCallsAndDoesNotTryTheirRules() throws IOException {
        long before = Files.size(ledger);

        var byUrl = check(edited, "--url", url());
        var byData = check(
                edited,
                "--data",
                folder.resolve("data").toString(),
                "--conf",
                stage.conf().toString(),
                "--json");

        assertThat(Files.size(ledger)).isEqualTo(before);
        assertThat(List.of(byUrl.exit(), byData.exit()))
                .as(byUrl.err() + byData.err())
                .containsOnly(0);
        assertThat(byUrl.out())
                .contains(
                        "warning  KON-1130 rule Yard.seen may write a file outside a step: new FileOutputStream (Books.java:11)")
                .contains("Yard.seen: 0 move, 0 stay with their release, 0 blocked, 1 not tried")
                .contains("Yard.unseen: 0 move, 0 stay with their release, 0 blocked, 1 not tried")
                .contains("Yard.reflected: 0 move, 0 stay with their release, 0 blocked, 1 not tried")
                .contains("Yard.tidy: 1 move")
                .contains("stopped  new FileOutputStream (Yard.java:17)", "--allow-outside-calls");
        assertThat(byData.json().get("runs").findValuesAsText("untried")).containsExactly("1", "1", "0", "1");
        assertThat(byData.json().get("outside"))
                .singleElement()
                .satisfies(call -> assertThat(call.toString())
                        .contains("\"rule\":\"Yard.seen\",\"kind\":\"file-write\",\"call\":\"new FileOutputStream\"")
                        .contains("\"path\":[\"Yard.java:13\",\"Books.post (Books.java:11)\"]"));
    }

    @Test
    void whenItIsAllowedACheckAnnouncesTheCallsAndExecutesThem() throws IOException {
        long before = Files.size(ledger);

        var checked = check(edited, "--url", url(), "--allow-outside-calls");

        assertThat(Files.size(ledger)).isEqualTo(before + 3);
        assertThat(checked.out())
                .startsWith("warning  KON-1130")
                .contains("Yard.seen: 1 move")
                .doesNotContain("not tried");
    }

    @Test
    void aCheckRefusesToLoadCodeThatWouldWriteWhetherTheScanSeesItOrNot() throws IOException {
        long before = Files.size(ledger);
        for (var loading : List.of(
                "static { books.Books.post(); }",
                "public Yard() { hidden(); }",
                "public Yard() { java.util.concurrent.CompletableFuture.runAsync(Yard::hidden).join(); }")) {
            var checked = check(yard.edit(LOADING, loading).jar(folder).toString(), "--url", url());

            assertThat(checked.exit()).as(loading).isEqualTo(1);
            assertThat(checked.err())
                    .contains("KON-1131", "new FileOutputStream (Books.java:11)", "--allow-outside-calls");
        }
        assertThat(Files.size(ledger)).isEqualTo(before);
    }

    @Test
    void aClassWhoseInitialiserWasStoppedLeavesAllItsRunsUntried() throws IOException {
        long before = Files.size(ledger);
        var lazy = yard.edit("{ books.Books.post(); sleep", "{ Lazy.use(); sleep")
                .edit("{ hidden(); sleep", "{ Lazy.use(); sleep")
                .edit(LOADING, "static class Lazy { static { hidden(); } static void use() {} }")
                .edit("catch (Throwable e) {}", "catch (Exception e) { throw new IllegalStateException(e); }");

        var checked = check(lazy.jar(folder).toString(), "--url", url(), "--json");

        assertThat(checked.json().get("runs").findValuesAsText("untried")).containsExactly("1", "1", "0", "1");
        assertThat(Files.size(ledger)).isEqualTo(before);
    }

    @Test
    void loadingMayReadAndThatIsNamed() {
        var reading = yard.edit(LOADING, "static final String FEE = System.getenv(\"FEE\");");

        var checked = check(reading.jar(folder).toString(), "--url", url());

        assertThat(checked.exit()).isZero();
        assertThat(checked.out()).contains("static initialiser reads the environment", "Yard.tidy: 1 move");
    }

    @Test
    void aNodeDoesNotTryThemEitherButItsRunsStillMakeTheirCalls() throws IOException {
        long before = Files.size(ledger);

        var report = stage.deploy(yard.file("note", "deployed"));

        assertThat(Files.size(ledger)).isEqualTo(before);
        assertThat(report.runs()).extracting(ChangeReport.Runs::untried).containsExactly(1L, 1L, 0L, 1L);
        var operator = stage.operator();
        for (var run : operator.write("POST", "/events", "{'type':'Job.started','data':{'id':'k'}}")
                .get("runs")) {
            operator.awaitState(run.get("id").asText(), "sleeping");
            operator.write("POST", "/runs/" + run.get("id").asText() + "/cancel", "");
            operator.awaitState(run.get("id").asText(), "cancelled");
        }
        assertThat(Files.size(ledger)).isEqualTo(before + 4);
    }

    @Test
    void aLibraryIsFollowedAndFencedAtItsSocketButItsOwnReadsAreNotNamed() throws Exception {
        var sources = Files.createDirectories(folder.resolve("library"));
        var source = Files.writeString(sources.resolve("Crm.java"), """
                package org.crm;
                public interface Crm {
                    void post() throws Exception;
                    static Crm create() { return new Wire(); }
                    static String version() throws Exception {
                        return System.getProperty("crm") + new java.io.File("crm").exists() + new java.net.URL("file:crm").openStream();
                    }
                    class Wire implements Crm { public void post() throws Exception { new java.net.Socket("localhost", 0); } }
                }""");
        assertThat(ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(System.err, System.err, "--release", "17", "-d", sources.toString(), source.toString()))
                .isZero();
        var shop = Sources.of("shop", "Shop").type("shop.Shop", """
                public final class Shop implements Business {
                    final org.crm.Crm crm = org.crm.Crm.create();
                    final Rule quiet = every("0 0 * * *", () -> org.crm.Crm.version());
                    final Rule loud = every("0 0 * * *", () -> crm.post());
                }""").file("org/crm/Crm.java", Files.readString(source));

        // The first class of a name wins: that of the library.
        var businesses = Businesses.load(List.of(sources, shop.jar(folder)));

        assertThat(businesses.code().outsideCalls())
                .singleElement()
                .asString()
                .contains(
                        "rule Shop.loud uses the network outside a step: new Socket (Shop.java:11), by way of Shop.java:11 > Crm.Wire.post");
        var crm = businesses.loader().loadClass("org.crm.Crm");
        var wire = crm.getMethod("create").invoke(null);
        try (var fence = Fence.around(businesses.loader())) {
            assertThatThrownBy(() -> crm.getMethod("post").invoke(wire)).hasRootCauseInstanceOf(Error.class);
            assertThat(fence.stopped()).containsExactly("new Socket (Crm.java:8)");
        }
        businesses.unload();
    }
}

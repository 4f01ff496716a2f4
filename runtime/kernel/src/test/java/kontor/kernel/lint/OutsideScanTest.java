package kontor.kernel.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.guard.Reach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls outside a step, and words inside one, are named with their rule and their way; nothing else is. No rule runs. */
@Tag("slow")
class OutsideScanTest {
    /** The members begin in line 4. */
    private static List<OutsideCall> calls(String members) throws ClassNotFoundException {
        return Compiled.shop("static final String D = \"0 0 * * *\"; static class Yard implements Business {\n"
                        + members + "}")
                .outsideCalls();
    }

    private static List<String> brief(String members) throws ClassNotFoundException {
        return calls(members).stream()
                .map(call ->
                        (call.rule() == null ? "loading" : call.rule().substring("Yard.".length())) + " " + call.call())
                .toList();
    }

    @Test
    void eachKindOfCallIsNamed() throws ClassNotFoundException {
        var rows = """
                java.sql.DriverManager.getConnection("")                | JDBC DriverManager.getConnection
                ((javax.sql.DataSource) null).getConnection()           | JDBC DataSource.getConnection
                ((java.sql.PreparedStatement) null).executeUpdate()     | JDBC PreparedStatement.executeUpdate
                new Socket("", 1)                                       | SOCKET new Socket
                java.nio.channels.SocketChannel.open()                  | SOCKET SocketChannel.open
                java.net.http.HttpClient.newHttpClient().send(null, null) | HTTP HttpClient.send
                URI.create("").toURL().openStream()                     | HTTP URL.openStream
                new ProcessBuilder("").start()                          | PROCESS ProcessBuilder.start
                Runtime.getRuntime().exec(new String[0])                | PROCESS Runtime.exec
                Files.writeString(Path.of(""), "")                      | FILE_WRITE Files.writeString
                new PrintWriter("")                                     | FILE_WRITE new PrintWriter
                new File("").delete()                                   | FILE_WRITE File.delete
                Files.readString(Path.of(""))                           | FILE_READ Files.readString
                new Scanner(new File(""))                               | FILE_READ new Scanner
                System.getenv("FEE")                                    | ENVIRONMENT System.getenv
                System.getProperty("fee")                               | PROPERTY System.getProperty
                Integer.getInteger("fee")                               | PROPERTY Integer.getInteger
                new com.fasterxml.jackson.databind.ObjectMapper().writeValue(new File(""), 1) | FILE_WRITE ObjectMapper.writeValue
                """.lines().map(row -> row.split("\\|", -1)).toList();
        var rules = IntStream.range(0, rows.size())
                .mapToObj(i -> "final Rule r" + i + " = every(D, () -> " + rows.get(i)[0] + ");")
                .collect(Collectors.joining("\n"));

        assertThat(calls(rules))
                .extracting(call -> call.rule() + " " + call.line() + " " + call.reach() + " " + call.call())
                .containsExactlyElementsOf(IntStream.range(0, rows.size())
                        .mapToObj(i -> "Yard.r" + i + " " + (i + 4) + rows.get(i)[1])
                        .toList());
    }

    @Test
    void harmlessCodeAndLibrariesAreNotNamed() throws ClassNotFoundException {
        assertThat(calls("""
                static final com.fasterxml.jackson.databind.ObjectMapper JSON = new com.fasterxml.jackson.databind.ObjectMapper();
                final Rule harmless = every(D, () -> {
                    JSON.readTree(JSON.writerWithDefaultPrettyPrinter().writeValueAsString(JSON.readValue("{}", Map.class)));
                    new PrintWriter(new StringWriter()).print(Path.of("a").resolve("b") + new File("c").getName());
                    Yard.class.getResource("rates.csv").openStream();
                    new Scanner(Yard.class.getResourceAsStream("rates.csv"));
                    System.out.println(URLEncoder.encode(java.sql.Date.valueOf("2026-01-01") + "", "UTF-8"));
                });""")).isEmpty();
    }

    @Test
    void theWarningShowsTheWayThroughHelpersAndTheRemedy() throws ClassNotFoundException {
        assertThat(calls("""
                final Rule post = every(D, () -> Books.post());
                static class Books {
                    static void post() throws Exception { open(); }
                    static java.sql.Connection open() throws Exception { return java.sql.DriverManager.getConnection(""); }
                }"""))
                .singleElement()
                .hasToString(
                        "KON-1130 rule Yard.post uses JDBC outside a step: DriverManager.getConnection (Shop.java:7),"
                                + " by way of Shop.java:4 > Shop.Yard.Books.post (Shop.java:6) > Shop.Yard.Books.open (Shop.java:7)."
                                + " Every replay executes it again. Move it into api.sql(...).transaction(...) or step(...)");
    }

    @Test
    void callsAreFollowedThroughEveryKindOfIndirection() throws ClassNotFoundException {
        assertThat(brief("""
                interface Ledger { void post(); default void audit() { System.getProperties(); } }
                static class Real implements Ledger { public void post() { new File("").delete(); } }
                static class Unused implements Ledger { public void post() { new File("").mkdir(); } }
                static class Base { void inherited() { System.getenv(); } }
                static class Derived extends Base {}
                static class Client { Client() { new File("").mkdirs(); } }
                static class Lazy { static final boolean THERE = new File("").exists(); }
                static class Job implements Runnable { public void run() { new File("").list(); } }
                enum Way { POST { void go() { new File("").length(); } }; abstract void go(); }
                static Rule made(Runnable work) { return every(D, () -> work.run()); }
                static void loop() { loop(); }
                final Ledger ledger = new Real();
                final Consumer<File> remove = File::deleteOnExit;
                static final Map<String, Runnable> HANDLERS = Map.of("a", () -> Long.getLong(""));
                final Rule byInterface = every(D, () -> ledger.post());
                final Rule byDefault = every(D, ledger::audit);
                final Rule inherited = every(D, () -> new Derived().inherited());
                final Rule byConstructor = every(D, Client::new);
                final Rule byInitialiser = every(D, () -> System.out.print(Lazy.THERE));
                final Rule byReference = every(D, () -> List.of("A").forEach(System::getenv));
                final Rule byField = every(D, () -> List.of(new File("")).forEach(remove));
                final Rule byMap = every(D, () -> HANDLERS.get("a").run());
                final Rule byCallback = every(D, () -> new Thread(new Job()));
                final Rule byConstant = every(D, () -> Way.POST.go());
                final Rule byFactory = made(() -> new File("").isFile());
                final Rule innocent = every(D, () -> { Runnable own = Yard::loop; own.run(); });
                static class Inner { final Rule nested = every(D, () -> new File("").canRead()); }"""))
                .containsExactly(
                        "byInterface File.delete",
                        "byDefault System.getProperties",
                        "inherited System.getenv",
                        "byConstructor File.mkdirs",
                        "byInitialiser File.exists",
                        "byReference System.getenv",
                        "byField File.deleteOnExit",
                        "byMap Long.getLong",
                        "byCallback File.list",
                        "byConstant File.length",
                        "byFactory File.isFile",
                        "Inner.nested File.canRead");
    }

    @Test
    void constructorsAndStaticInitialisersAreNamedOnceAndNotForEachRule() throws ClassNotFoundException {
        assertThat(brief("""
                static class Fees { static final String FEE = System.getenv("FEE"); static void use() {} }
                static final String FEE = Fees.FEE;
                Yard() { List.of("a").forEach(name -> System.getProperty(name)); }
                final Rule one = every(D, () -> Fees.use());""")).containsExactlyInAnyOrder("loading System.getenv", "loading System.getProperty");
    }

    @Test
    void bodiesAreExemptButAHelperThatIsAlsoUsedOutsideIsNot() throws ClassNotFoundException {
        assertThat(brief("""
                static boolean remove(String name) { return new File(name).delete(); }
                static void wrapped(long tries, Predicate<String> work) { step("w", Boolean.class, work::test); }
                static void twice(Predicate<String> work) { wrapped(1, work); work.test(""); }
                final Lambdas.StepTask kept = key -> remove(key);
                final Predicate<String> later = name -> remove(name);
                final Rule inside = every(D, () -> {
                    step("a", key -> List.of(key).forEach(Yard::remove));
                    step("b", Boolean.class, Yard::remove);
                    step("c", kept);
                    step("d", key -> later.test(key));
                    step("e", new Lambdas.StepTask() { public void run(String key) { remove(key); } });
                    wrapped(3, name -> remove(name));
                });
                final Rule both = every(D, () -> { step("a", key -> remove(key)); remove(""); });
                final Rule leaky = every(D, () -> twice(Yard::remove));
                final Rule argument = every(D, () -> step("a", new FileWriter("")::write));""")).containsExactly("both File.delete", "leaky File.delete", "argument new FileWriter");
    }

    @Test
    void aWordInsideABodyIsNamed() throws ClassNotFoundException {
        var calls = calls("""
                static void wait(int n) { sleep(days(n)); }
                final Rule words = every(D, () -> step("a", key -> {
                    if (key.isEmpty()) throw refuse("no key for " + days(1) + money("1"));
                    api.fetch(key);
                    api.slack.send("a", "b");
                    step("b", inner -> {});
                    wait(1);
                }));
                final Rule fine = every(D, () -> { step("a", key -> {}); wait(1); });""");

        assertThat(calls).extracting(OutsideCall::call).containsExactly("api.fetch", "api.slack.send", "step", "sleep");
        assertThat(calls.getLast().toString())
                .startsWith(
                        "KON-1132 rule Yard.words uses an SDK operation inside a step's body: sleep (Shop.java:4), by way of");
    }

    @Test
    void aWordInsideATransactionIsNamedUnlessItRecordsNoStep() throws ClassNotFoundException {
        var calls = calls("""
                static void wait(int n) { sleep(days(n)); }
                static void nest(Db.Transaction tx) { db.atomically(inner -> {}); }
                final Rule words = every(D, () -> { wait(1); db.atomically(tx -> {
                    db.count(null);
                    List.of("a").forEach(name -> setting(name));
                    wait(1);
                }); });
                final Rule nested = every(D, () -> db.atomically(Yard::nest));
                final Rule fine = every(D, () -> {
                    db.atomically(tx -> tx.delete(null, newId() + now() + in(days(1)) + ago(days(1)) + money("1"))).version(null, "");
                    wait(1);
                });""");

        assertThat(calls)
                .extracting(call -> call.rule() + " " + call.call())
                .containsExactlyInAnyOrder(
                        "Yard.words db.count", "Yard.words setting", "Yard.words sleep", "Yard.nested db.atomically");
        assertThat(calls)
                .allSatisfy(call -> assertThat(call.toString())
                        .contains("KON-1132", "inside the lambda of db.atomically(...)", "Write through tx"));
    }

    @Test
    void aResourceIsABodyAndSecretsBelongInBodies() throws ClassNotFoundException {
        assertThat(brief("""
                interface Crm { void post(); }
                static class Wire implements Crm {
                    Wire(String token) throws IOException { new Socket(setting("host"), 1); }
                    public void post() { new File("").delete(); }
                }
                final Supplier<Crm> crm = resource(() -> new Wire(secret("token")));
                final Supplier<Instant> wordy = resource(() -> now());
                final Rule fine = every(D, () -> step("a", key -> { secret("a"); crm.get().post(); }));
                final Rule early = every(D, () -> { secret("a"); crm.get().post(); });""")).containsExactly("loading now", "early secret", "early File.delete");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            okhttp3/Call,                                     execute,        HTTP
            okhttp3/OkHttpClient,                             newCall,
            org/apache/http/impl/client/CloseableHttpClient,  execute,        HTTP
            org/apache/hc/client5/http/classic/HttpClient,    execute,        HTTP
            org/springframework/jdbc/core/JdbcTemplate,       queryForObject, JDBC
            org/springframework/jdbc/core/JdbcTemplate,       <init>,
            org/springframework/web/client/RestTemplate,      postForEntity,  HTTP
            """)
    void wellKnownClientsAreKnownByTheMethodsThatCall(String owner, String name, Reach reach) {
        assertThat(Reach.of(owner, name, "()V")).isEqualTo(reach);
    }
}

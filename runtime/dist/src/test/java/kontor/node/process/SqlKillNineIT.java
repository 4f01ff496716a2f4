package kontor.node.process;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.node.Patience;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.sql.CommitGate;
import kontor.node.sql.Database;
import kontor.seeds.Chaos;
import kontor.seeds.Seeds;
import kontor.seeds.TakesMinutes;
import kontor.testkit.cassandra.CassandraServer;
import kontor.testkit.postgres.PostgresServer;
import kontor.testkit.tools.Wire;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Invoices are booked into PostgreSQL, with the driver among the business's jars, while nodes are killed and a release is
 * checked and deployed. The ledger has no unique key that could hide a second booking.
 */
class SqlKillNineIT {
    private static final int INVOICES = 1_000;
    private static final int RANDOM_KILLS = Chaos.size(1, 8);
    private static final int POOL = 4;
    private static final Sources BOOKS = Sources.of("books", "Books")
            .type("books.Bill", "@Noun(verbs = \"issued\") public record Bill(String id, @Nullable Long entry) {}")
            .type("books.Books", """
                    public final class Books implements Business {
                        final Rule post = on($.Bill.issued, bill -> {
                            var entry = api.sql("books").transaction("post", Long.class, connection -> {
                                var insert = connection.prepareStatement(
                                        "insert into ledger (invoice) values (?) returning entry");
                                insert.setString(1, bill.id());
                                var rows = insert.executeQuery();
                                rows.next();
                                return rows.getLong(1);
                            });
                            db.create($.Bill, new Bill(bill.id(), entry));
                            if (bill.id().endsWith("0")) {
                                sleep(days(1));
                            }
                        });
                    }""");

    @TempDir
    Path folder;

    private final long seed = Seeds.one(1);
    private final Random random = new Random(seed);
    private volatile boolean answersPass = true;
    private Database books;
    private Wire wire;
    private List<Path> jars;

    @BeforeEach
    void prepare() throws IOException, SQLException, URISyntaxException {
        System.err.println("SqlKillNineIT: seed " + seed);
        var server = PostgresServer.shared();
        books = Database.in(server);
        CommitGate.createLedger(books);
        wire = new Wire(server.port(), _ -> 0, (_, forth) -> forth || answersPass);
        var password = Files.writeString(folder.resolve("password"), server.password());
        Files.writeString(folder.resolve("kontor.conf"), """
                kontor.shards = 12
                kontor.sql.books { url = "%s", user = %s, password-file = "%s", pool-size = %d }
                """.formatted(
                        books.url().replace(":" + server.port(), ":" + wire.port()), books.user(), password, POOL));
        var driver = org.postgresql.Driver.class.getProtectionDomain().getCodeSource();
        jars = List.of(
                Files.copy(BOOKS.jar(folder), folder.resolve("books.jar")),
                Path.of(driver.getLocation().toURI()));
    }

    @AfterEach
    void close() {
        wire.close();
    }

    @Test
    void oneNodeIsKilledAtRandomAndBetweenCommitAndRecord() throws Exception {
        var environment = Map.of("KONTOR_CONF", folder.resolve("kontor.conf").toString());
        try (var node = NodeProcess.start(folder, jars, environment)) {
            book(node, 0, 100);
            killBetweenCommitAndRecord(List.of(node), 100, 200);
            node.restart();
            awaitBooked(node, 200);
            checkNextRelease(node);
            node.stop();
            node.restart();
            for (int round = 0; round < RANDOM_KILLS; round++) {
                int size = (INVOICES - 200) / RANDOM_KILLS;
                killAtRandom(node, node, 200 + round * size, 200 + (round + 1) * size);
                node.restart();
            }
            eachInvoiceHasOneRowWhoseNumberItsRunKnows(node);
        }
    }

    @Test
    @UsesCluster
    @TakesMinutes
    void aClusterLosesANode() throws Exception {
        try (var cassandra = CassandraServer.create(folder.resolve("cassandra"))) {
            cassandra.start();
            try (var cluster =
                    ClusterProcesses.start(folder, cassandra.address().getPort(), 3, jars, "books")) {
                var nodes = new ArrayList<>(List.of(cluster.node(0), cluster.node(1), cluster.node(2)));
                book(nodes.getFirst(), 0, 100);
                var lost = killBetweenCommitAndRecord(nodes, 100, 400);
                nodes.remove(lost);
                var entrance = nodes.getFirst();
                awaitBooked(entrance, 400);
                checkNextRelease(entrance);
                lost.restart();
                killAtRandom(entrance, nodes.getLast(), 400, INVOICES);
                eachInvoiceHasOneRowWhoseNumberItsRunKnows(entrance);
            }
        }
    }

    /** Holds commits in the database, then lets them through and holds their answers. Returns the node that was killed. */
    private NodeProcess killBetweenCommitAndRecord(List<NodeProcess> nodes, int from, int until) throws SQLException {
        NodeProcess victim;
        long held;
        try (var gate = new CommitGate(books)) {
            issue(nodes.getFirst(), from, until);
            victim = await(
                            () -> nodes.reversed().stream()
                                    .filter(one -> active(one) == POOL)
                                    .findFirst(),
                            Optional::isPresent)
                    .orElseThrow();
            // Connections stay active from now on, so the victim's are among those that were counted.
            held = await(
                            () -> List.of(
                                    gate.held(),
                                    nodes.stream()
                                            .mapToLong(SqlKillNineIT::active)
                                            .sum()),
                            counts -> counts.getFirst().equals(counts.getLast()))
                    .getFirst();
            answersPass = false;
        }
        long committed = await(this::rows, count -> count >= from + held) - from;
        assertThat(operator(victim).count("Bill", "{}"))
                .as("runs that have got past their transaction")
                .isEqualTo(from);
        victim.kill();
        answersPass = true;
        System.err.println(
                "SqlKillNineIT: killed while " + committed + " transactions were committed and not recorded");
        return victim;
    }

    private static long active(NodeProcess node) {
        try {
            return node.get("/metrics")
                    .body()
                    .lines()
                    .filter(line -> line.startsWith("kontor_sql_connections{source=\"books\",state=\"active\"}"))
                    .mapToLong(line -> (long) Double.parseDouble(line.substring(line.indexOf(' '))))
                    .sum();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private void killAtRandom(NodeProcess entrance, NodeProcess victim, int from, int until) throws SQLException {
        int moment = from + random.nextInt(until - from);
        try (var _ = new CommitGate(books)) {
            issue(entrance, from, until);
        }
        try (var connection = books.connect()) {
            Database.execute(connection, """
                    set statement_timeout = %d;
                    do 'begin while (select count(*) from ledger) <= %d loop perform pg_sleep(0.002); end loop; end'
                    """.formatted(Patience.LONG.toMillis(), moment));
        }
        victim.kill();
        System.err.println("SqlKillNineIT: killed at " + rows() + " rows");
    }

    private static void issue(NodeProcess node, int from, int until) {
        var events = IntStream.range(from, until)
                .mapToObj(
                        "{'specversion':'1.0','source':'/test','id':'b%d','type':'Bill.issued','data':{'id':'b%<d'}}"
                                ::formatted)
                .collect(Collectors.joining(",", "[", "]"));
        operator(node).write("POST", "/events", events);
    }

    private static void book(NodeProcess node, int from, int until) {
        issue(node, from, until);
        awaitBooked(node, until);
    }

    private static void awaitBooked(NodeProcess node, int count) {
        // Only standing still is a failure.
        for (long booked = 0; booked < count; ) {
            long before = booked;
            booked = await(() -> operator(node).count("Bill", "{}"), now -> now > before);
        }
    }

    /** Checks a release with an edited body against the sleeping runs, and puts it where the next start finds it. */
    private void checkNextRelease(NodeProcess node) throws IOException {
        long before = rows();
        var next = BOOKS.edit("setString(1, bill.id())", "setString(1, bill.id().strip())")
                .jar(folder);
        var checked = kontor(
                "check",
                "--business",
                next.toString(),
                jars.getLast().toString(),
                "--url",
                node.url().toString());
        assertThat(checked.exit()).as(checked::toString).isZero();
        assertThat(checked.out()).containsPattern("Books.post: [1-9]\\d* move, 0 stay");
        assertThat(rows()).isEqualTo(before);
        Files.move(next, jars.getFirst(), StandardCopyOption.REPLACE_EXISTING);
    }

    private void eachInvoiceHasOneRowWhoseNumberItsRunKnows(NodeProcess node) throws IOException {
        var operator = operator(node);
        awaitBooked(node, INVOICES);
        await(() -> operator.get("/runs?state=sleeping&limit=1000").path("items"), runs -> runs.size() == INVOICES / 10)
                .valueStream()
                .parallel()
                .forEach(run -> operator.finish(run.path("id").asText()));

        var known = new ArrayList<String>();
        operator.get("/db/Bill?limit=1000")
                .path("items")
                .forEach(bill -> known.add(bill.findValue("id").asText() + " "
                        + bill.findValue("entry").asText()));
        assertThat(books.column("select invoice || ' ' || entry from ledger"))
                .hasSize(INVOICES)
                .containsExactlyInAnyOrderElementsOf(known);
        assertThat(node.log()).doesNotContain(books.password());
        System.err.println("SqlKillNineIT: " + rows() + " rows of "
                + books.number("select last_value from ledger_entry_seq") + " inserts");
    }

    private long rows() {
        return books.number("select count(*) from ledger");
    }

    private static Operator operator(NodeProcess node) {
        return new Operator(node.url().toString());
    }
}

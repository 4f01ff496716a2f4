package kontor.node.reports;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.testkit.postgres.PgBouncer;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * A reporting role reads the views of a node, with the grants and the query of docs/add/reports.md. The node's role may create no schema,
 * and reaches the database through PgBouncer.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ReportsTest {
    private static final String PASSWORD = "secret";
    private static final Sources SHOP =
            Sources.of("hire", "Hire").type("hire.Hire", "public final class Hire implements Business {}");

    private static final Sources FIRST = SHOP.type("hire.Renter", """
                    @Noun public record Renter(String id, @Personal String name, String city, @Nullable String nickname, List<Address> addresses) {
                        public record Address(@Personal String street, String zip) {}
                    }""").type("hire.Rental", """
                    @Noun public record Rental(String id, Ref<Renter> customer, int days, java.math.BigDecimal price, Kind kind,
                            @Personal(of = "customer") @Nullable String remark, java.time.@Nullable LocalDate dueOn,
                            java.time.@Nullable Instant start, java.time.@Nullable Duration pause, @Nullable String note) {
                        public enum Kind { BIKE, BOAT }
                    }""");

    /** Renames a noun, a component and a constant, changes a type, marks, adds and removes a component, and adds a noun. */
    private static final Sources SECOND = SHOP.type("hire.Renter", """
                    @Noun public record Renter(String id, @Personal String name, @Was("city") String town, @Personal @Nullable String nickname,
                            List<Address> addresses) {
                        public record Address(@Personal String street, @Was("zip") String code) {}
                    }""")
            .type("hire.Loan", """
                    @Noun @Was("Rental") public record Loan(String id, Ref<Renter> customer, java.math.BigDecimal days, java.math.BigDecimal price,
                            Kind kind, @Personal(of = "customer") @Nullable String remark, java.time.@Nullable LocalDate dueOn,
                            java.time.@Nullable Instant start, java.time.@Nullable Duration pause, @Default("true") boolean insured) {
                        public enum Kind { @Was("BIKE") BICYCLE, BOAT }
                    }""")
            .type("hire.RenterHistory", "@Noun public record RenterHistory(String id, int order) {}");

    private final PostgresServer server = PostgresServer.create();
    private Path folder;
    private String database;
    private PgBouncer bouncer;
    private Stage stage;
    private Connection reporter;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        database = server.newDatabase();
        server.execute(
                database,
                "CREATE ROLE kontor LOGIN PASSWORD '" + PASSWORD + "'; CREATE SCHEMA kontor AUTHORIZATION kontor");
        bouncer = new PgBouncer(server, "kontor", PASSWORD);
        stage = new Stage(folder, FIRST, """
                kontor { shards = 4, store { kind = postgres, postgres.url = "postgres://kontor:%s@127.0.0.1:%d/%s" } }
                """.formatted(PASSWORD, bouncer.port(), database));
        var desk = stage.operator();
        desk.write("POST", "/db/Renter/ada", """
                {'name':'Adalind','city':'Bern','nickname':'Countess','addresses':[{'street':'Hiddenlane','zip':'3000'}]}""");
        desk.write("POST", "/db/Renter/bob", "{'name':'Bobbin','city':'Chur','addresses':[]}");
        desk.write("POST", "/db/Rental/r1", """
                {'customer':'ada','days':2,'price':29.90,'kind':'bike','remark':'Limps','dueOn':'2026-03-01',
                 'start':'2026-02-27T08:30:00.25Z','pause':'PT1H30M','note':'red'}""");
        desk.write("POST", "/db/Rental/r2", "{'customer':'ada','days':1,'price':10.05,'kind':'boat'}");
        desk.write("POST", "/db/Rental/r3", "{'customer':'bob','days':5,'price':70,'kind':'boat'}");
        desk.write("POST", "/db/Rental/gone", "{'customer':'bob','days':9,'price':1000,'kind':'boat'}");
        desk.write("PATCH", "/db/Rental/r1", "{'days':3,'remark':'Recovered','note':null}");
        desk.write("DELETE", "/db/Rental/gone", "");
    }

    @AfterAll
    void stop() throws Exception {
        try (var _ = server;
                var _ = bouncer;
                var _ = stage;
                var _ = reporter) {
            // All are closed.
        }
    }

    private static String sqlOfManual(int number) throws Exception {
        return Pattern.compile("(?s)```sql\n(.*?)```")
                .matcher(Files.readString(Path.of("../../docs/add/reports.md")))
                .results()
                .toList()
                .get(number)
                .group(1);
    }

    private List<String> rows(String sql) {
        try (var statement = reporter.createStatement();
                var row = statement.executeQuery(sql)) {
            var rows = new ArrayList<String>();
            while (row.next()) {
                var line = new StringJoiner(" | ");
                for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                    line.add(row.getString(i));
                }
                rows.add(line.toString());
            }
            return rows;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<String> views() {
        return rows("SELECT table_name FROM information_schema.views WHERE table_schema = 'kontor_reports'");
    }

    private List<String> columns(String view) {
        return rows("SELECT column_name || ' ' || data_type FROM information_schema.columns"
                + " WHERE table_schema = 'kontor_reports' AND table_name = '" + view + "' ORDER BY ordinal_position");
    }

    private String everything() {
        return views().stream()
                .map(view -> rows("SELECT * FROM kontor_reports.\"" + view + "\""))
                .toList()
                .toString();
    }

    @Test
    @Order(1)
    void theViewsAppearOnceTheirSchemaIsThereAndARoleJoinsRentalsWithCustomers() throws Exception {
        assertThat(kontor("doctor", "--conf", folder.resolve("kontor.conf").toString())
                        .out())
                .contains("CREATE SCHEMA kontor_reports AUTHORIZATION kontor");

        server.execute(database, sqlOfManual(1).replace("'…'", "'" + PASSWORD + "'"));
        reporter = DriverManager.getConnection(server.url(database), "reporter", PASSWORD);
        rows("SELECT set_config(name, '0', false) FROM pg_settings WHERE name LIKE '%timeout' AND source = 'user'");

        Operator.await(this::views, views -> views.contains("rental"));
        assertThat(rows(sqlOfManual(0).replace(".customer c", ".renter c")))
                .containsExactly("Chur | 1 | 70", "Bern | 2 | 39.95");
    }

    @Test
    @Order(2)
    void columnsHaveTheTypesOfTheirComponents() {
        assertThat(String.join(", ", columns("rental")))
                .isEqualTo(
                        "id text, version bigint, created_at timestamp with time zone, updated_at timestamp with time zone,"
                                + " customer text, days bigint, price numeric, kind text, due_on date, start timestamp with time zone,"
                                + " pause interval, note text");
        for (var view : List.of("rental", "rental_history")) {
            assertThat(rows(
                            "SELECT due_on, start AT TIME ZONE 'UTC', pause, round(price, 2), updated_at > now() - interval '1 hour'"
                                    + " FROM kontor_reports." + view + " WHERE id = 'r1' ORDER BY version LIMIT 1"))
                    .containsExactly("2026-03-01 | 2026-02-27 08:30:00.25 | 01:30:00 | 29.90 | t");
        }
    }

    @Test
    @Order(3)
    void theHistoryHasEachChangeAlsoOfADeletedEntity() {
        assertThat(rows(
                        "SELECT id, version, _event, 'note' = ANY(_changed), days, note, _cause FROM kontor_reports.rental_history"
                                + " WHERE id IN ('r1', 'gone') ORDER BY id, version"))
                .satisfiesExactly(
                        row -> assertThat(row).startsWith("gone | 1 | created"),
                        row -> assertThat(row).isEqualTo("gone | 2 | deleted | f | null | null | http"),
                        row -> assertThat(row).isEqualTo("r1 | 1 | created | t | 2 | red | http"),
                        row -> assertThat(row).isEqualTo("r1 | 2 | updated | t | 3 | null | http"));
    }

    @Test
    @Order(4)
    void noViewHasAPersonalValueOrASecretAndTheRoleReadsNothingElse() {
        stage.operator().write("POST", "/db/ApiKey/k", "{'account':'ada','hash':'0badcafe'}");

        assertThat(everything())
                .contains("[{\"zip\": \"3000\"}]", "Countess")
                .doesNotContain("Adalind", "Hiddenlane", "street", "Limps", "Recovered", "$personal", "0badcafe");
        assertThat(columns("delivery").toString()).contains("channel").doesNotContain("body", " to ");
        for (var table : List.of("event", "person_keys")) {
            assertThatThrownBy(() -> rows("SELECT * FROM kontor." + table)).hasMessageContaining("permission denied");
        }
        for (var view : List.of("rental", "rental_history")) {
            assertThatThrownBy(() -> server.execute(database, "DELETE FROM kontor_reports." + view))
                    .hasMessageContaining("cannot delete from view");
        }
    }

    @Test
    @Order(5)
    void valuesThatPostgresCannotHoldFailNoReport() {
        stage.operator().write("POST", "/db/Renter/odd", """
                {'name':'x','city':'a\\u0000b','addresses':[{'street':'y','zip':'\\\\u0000 \\u0000 \\ud7ff \\u0002'}]}""");
        stage.operator().write("POST", "/db/Rental/odd", """
                {'customer':'odd','days':0,'price':0,'kind':'boat','dueOn':'+999999999-12-31','start':'0000-01-01T00:00:00Z'}""");

        assertThat(everything()).contains("infinity | -infinity");
        assertThat(rows("SELECT addresses -> 0 ->> 'zip' FROM kontor_reports.renter WHERE id = 'odd'"))
                .containsExactly("\\u0000 \ufffd \ud7ff \u0002");
    }

    @Test
    @Order(6)
    void theViewsFollowAReleaseUnderTheViewsOfAUser() throws Exception {
        server.execute(database, """
                CREATE VIEW mine AS SELECT c.city, c.nickname, r.days, round(r.price, 2), r.note
                  FROM kontor_reports.rental r JOIN kontor_reports.renter c ON c.id = r.customer WHERE r.id = 'r1';
                GRANT SELECT ON mine TO reporter""");

        stage.deploy(SECOND);

        assertThat(rows("SELECT * FROM mine")).containsExactly("Bern | null | null | 29.90 | null");
        assertThat(everything()).doesNotContain("Countess", "$personal");
        for (var view : List.of("loan", "rental")) {
            assertThat(rows("SELECT days / 2 = 1.5, kind, insured FROM kontor_reports." + view + " WHERE id = 'r1'"))
                    .containsExactly("t | bicycle | t");
        }
        assertThat(rows("SELECT kind, days FROM kontor_reports.loan_history WHERE id = 'r1' AND version = 1"))
                .containsExactly("bicycle | 2");
        assertThat(rows("SELECT town, city, addresses FROM kontor_reports.renter_history WHERE id = 'ada'"))
                .containsExactly("Bern | Bern | [{\"code\": \"3000\"}]");
        assertThat(columns("renter_history_2")).contains("order bigint");
    }

    @Test
    @Order(7)
    void aLongReportDelaysItsViewButNotARelease() throws Exception {
        reporter.setAutoCommit(false);
        rows("SELECT * FROM kontor_reports.renter_history_2");

        // A rename alone changes no table.
        stage.deploy(SECOND.type(
                "hire.RenterHistory", "@Noun public record RenterHistory(String id, @Was(\"order\") int rank) {}"));

        assertThat(columns("renter_history_2")).doesNotContain("rank bigint");
        reporter.setAutoCommit(true);
        Operator.await(() -> columns("renter_history_2"), columns -> columns.contains("rank bigint"));
    }
}

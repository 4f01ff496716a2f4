package kontor.store.postgres;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import kontor.kernel.backend.Parallel;
import kontor.kernel.port.Meters;
import kontor.sdk.KontorException;
import kontor.store.spi.Diagnosis;
import kontor.store.spi.StoreSite;
import kontor.testkit.FreePorts;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store is made when it is missing, and a server that cannot hold it is refused with the reason. */
@Tag("slow")
final class OpeningTest {
    private final PostgresSettings settings = Schemas.fresh();
    private final int port = PostgresServer.shared().port();

    private static void assertRefused(PostgresSettings settings, String... words) {
        assertThatThrownBy(() -> Schemas.open(settings))
                .isInstanceOfSatisfying(
                        KontorException.class,
                        e -> assertThat(e.toString()).contains(words).doesNotContain(Schemas.PASSWORD));
    }

    private PostgresSettings as(String user, String password, int at, String database) {
        return PostgresSettings.of(Schemas.url(user, password, at, database), settings.schema());
    }

    private PostgresSettings newRole(String name, String options) {
        Schemas.admin("postgres", "CREATE ROLE " + name + " LOGIN PASSWORD '" + Schemas.PASSWORD + "' " + options);
        return as(name, Schemas.PASSWORD, port, Schemas.DATABASE);
    }

    private static List<Diagnosis> examine(PostgresSettings settings) {
        return new ConfiguredPostgres(settings).examine(new StoreSite(Path.of(""), SHARDS, false));
    }

    @Test
    void nodesThatStartAtOnceMakeOneStore() {
        var stores = await(Parallel.all(List.of(1, 2, 3), _ -> Database.async(() -> Schemas.open(settings, THING))));
        stores.forEach(PostgresStore::close);

        assertThat(Schemas.query(settings, "SELECT format FROM {schema}.store")).containsExactly("2");
        assertThat(Schemas.query(settings, "SELECT name FROM {schema}.noun")).containsExactly("Thing");
    }

    @Test
    void aWrongAddressOrLoginIsNamed() {
        var password = Schemas.PASSWORD;
        assertRefused(as("depot", password + "x", port, "depot"), "KON-3801", "password authentication failed");
        assertRefused(as("depot", password, port, "dpeot"), "KON-3801", "database \"dpeot\" does not exist");
        assertRefused(as("depot", password, port, "depot?sslmode=require"), "KON-3801", "does not support SSL");
        assertRefused(as("depot", password, FreePorts.one(), "depot"), "KON-3800", "is not reachable", "refused");
        var two = "postgres://127.0.0.1:%d,127.0.0.1:%d/depot".formatted(FreePorts.one(), FreePorts.one());
        assertRefused(
                PostgresSettings.of(PostgresUrl.parse(two, password), "kontor"), "KON-3800", "must be the primary");
    }

    @Test
    void aRoleNeedsOnlyToOwnItsSchema() {
        var guest = newRole("lodger", "");
        assertRefused(guest, "KON-3802", "the role lodger", "permission denied for database");

        Schemas.admin(Schemas.DATABASE, "CREATE SCHEMA " + settings.schema() + " AUTHORIZATION lodger");

        Schemas.open(guest, THING).close();
        assertRefused(settings, "KON-3802", "the role depot", "permission denied for schema");
    }

    @Test
    void aServerThatTakesNoWritesIsRefusedButCanBeExamined() {
        Schemas.open(settings).close();
        var reader = newRole("onlooker", "IN ROLE depot CONNECTION LIMIT 8");
        Schemas.admin("postgres", "ALTER ROLE onlooker SET default_transaction_read_only = on");

        assertRefused(reader, "KON-3803", "standby or read-only");
        assertThat(examine(reader))
                .extracting(one -> one.state() + " " + one.found())
                .anyMatch(line -> line.matches("FAILED KON-3803.*"))
                .anyMatch(line -> line.matches("NOTE 8 connections are free.*"));
    }

    @Test
    void theDoctorNamesTheVersionAndAnAsynchronousDefault() {
        Schemas.open(settings).close();

        assertThat(examine(settings))
                .noneMatch(Diagnosis::isFailed)
                .extracting(Diagnosis::found)
                .anyMatch(found -> found.matches("schema s\\d+ of postgres://127.0.0.1:\\d+/depot, PostgreSQL \\d+.*"))
                .anyMatch(found -> found.startsWith("synchronous_commit is off"));
    }

    @Test
    void anOldServerAndAnotherEncodingAreRefused() {
        Schemas.admin("postgres", "CREATE DATABASE latin OWNER depot TEMPLATE template0 ENCODING 'LATIN1'");

        assertRefused(as("depot", Schemas.PASSWORD, port, "latin"), "KON-3804", "LATIN1");
        assertThatThrownBy(() -> ServerChecks.refuseUnsuitable(14, "UTF8", settings.url()))
                .hasMessageContaining("is PostgreSQL 14; Kontor needs 15");
    }

    @ParameterizedTest
    @ValueSource(strings = {"store", "message"})
    void theSchemaOfAnotherProgramIsLeftAlone(String table) {
        Schemas.query(settings, "CREATE SCHEMA {schema}; CREATE TABLE {schema}." + table + "(street text)");

        assertRefused(settings, "KON-3805", "not Kontor's");
        assertThat(Schemas.query(settings, "SELECT tablename FROM pg_tables WHERE schemaname = '{schema}'"))
                .containsExactly(table);
    }

    @Test
    void aMissingStoreOtherShardsAndANewerFormatAreRefused() {
        assertThatThrownBy(() -> PostgresStore.asItIs(settings, SHARDS)).hasMessageContaining("there is no store");
        PostgresStore.open(settings, List.of(), 2, Meters.NONE).close();
        assertRefused(settings, "KON-3002", "made with 2 shards");

        Schemas.query(settings, "UPDATE {schema}.store SET format = 4");

        assertRefused(settings, "KON-3003", "format 4");
    }

    @Test
    void theDoctorGivesTheSumOfConnectionsBeforeThereIsAStore() {
        assertThatThrownBy(() -> PostgresStore.asItIs(settings, SHARDS))
                .isInstanceOfSatisfying(
                        KontorException.class,
                        refusal -> assertThat(new ConfiguredPostgres(settings).explain(refusal))
                                .anyMatch(check -> check.found().contains("are free, and a node opens up to 24 ")));
    }

    @Test
    void aServerWithoutFsyncFailsTheDoctorUnlessItIsNeon() throws Exception {
        try (var server = PostgresServer.create()) {
            server.execute("postgres", "ALTER SYSTEM SET fsync = off");
            server.kill();
            server.start();
            var hasty = as(PostgresServer.USER, server.password(), server.port(), "postgres");
            Schemas.open(hasty).close();
            assertThat(examine(hasty))
                    .anyMatch(one -> one.isFailed() && one.found().startsWith("fsync is off"));

            server.execute("postgres", "ALTER DATABASE postgres SET neon.timeline_id = '4f1c'");

            assertThat(examine(hasty))
                    .noneMatch(Diagnosis::isFailed)
                    .anyMatch(one -> one.found().contains("Neon"));
        }
    }

    @Test
    void anAdministratorWhoIsNoSuperuserCanRunTheStatementsOfTheManual() throws Exception {
        newRole("caretaker", "CREATEROLE CREATEDB");

        runAsCaretaker("postgres.md", "CREATE DATABASE", "postgres");
        runAsCaretaker("add/reports.md", "CREATE ROLE", "shop");

        try (var store = Schemas.open(
                PostgresSettings.of(Schemas.url("kontor", Schemas.PASSWORD, port, "shop"), "kontor"), THING)) {
            store.showInReports(List.of(THING));
        }
        assertThat(Schemas.query(
                        as("reporter", Schemas.PASSWORD, port, "shop"), "SELECT count(*) FROM kontor_reports.thing"))
                .containsExactly("0");
    }

    private void runAsCaretaker(String page, String words, String database) throws IOException {
        var block = Pattern.compile("(?s)```sql\n(.*?)```")
                .matcher(Files.readString(Path.of("../../docs", page)))
                .results()
                .map(found -> found.group(1))
                .filter(sql -> sql.contains(words))
                .findFirst()
                .orElseThrow();
        block.replace("…", Schemas.PASSWORD)
                .lines()
                .forEach(sql -> Schemas.query(as("caretaker", Schemas.PASSWORD, port, database), sql));
    }
}

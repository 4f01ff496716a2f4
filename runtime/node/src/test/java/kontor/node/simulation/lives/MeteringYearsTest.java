package kontor.node.simulation.lives;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import kontor.kernel.Names;
import kontor.kernel.backend.CleanUp;
import kontor.kernel.purge.Expiry;
import kontor.kernel.purge.RetentionPeriods;
import kontor.kernel.run.Retention;
import kontor.kernel.where.Filter;
import kontor.node.Businesses;
import kontor.node.change.Sources;
import kontor.node.release.Candidate;
import kontor.seeds.TakesMinutes;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.testkit.simulation.VirtualPurges;
import kontor.testkit.virtual.Chance;
import kontor.testkit.virtual.VirtualNode;
import kontor.testkit.virtual.Witness;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three years of metering on the embedded store. The sizes go to target/metering-years.csv; -Dkontor.metering.calls sets a day's calls. */
@Tag("slow")
@TakesMinutes
final class MeteringYearsTest {
    private static final int CALLS = Integer.getInteger("kontor.metering.calls", 6);
    private static final int MONTHS = 36;
    private static final Sources METER = Sources.of("meter", "Meter").type("meter.Meter", """
            import java.time.*;
            import kontor.sdk.builtin.*;
            public final class Meter implements Business {
                final Rule use = every("0 12 * * *", () -> {
                    for (int i = 0; i < %d; i++) {
                        db.create($.Usage, new Usage("", "a" + i %% 3, "/search", now(), now().getEpochSecond() %% 97 + i));
                    }
                });
                final Rule bill = every("0 0 1 * *", () -> {
                    var from = now().atZone(ZoneOffset.UTC).minusMonths(1).toInstant();
                    for (var account : List.of("a0", "a1", "a2")) {
                        var units = db.sum($.Usage.units, where($.Usage.account.is(account), $.Usage.timestamp.atLeast(from)));
                        send($.Invoice.create, new Invoice.Create(account, new BigDecimal("" + units), null, from.toString().substring(0, 7)));
                    }
                });
            }
            """.formatted(CALLS));

    @TempDir
    Path folder;

    private record Years(List<Long> bytes, List<String> invoices, long rows) {}

    private Years live(@Nullable Duration keep) throws IOException {
        var model = new Candidate(Businesses.load(List.of(METER.jar(folder))))
                .code()
                .model();
        var data = folder.resolve(String.valueOf(keep));
        var start = Instant.parse("2027-01-01T01:00:00Z");
        try (var store = EmbeddedStore.open(data, model.nouns(), Office.SHAPE.shards(), Settings.standard())) {
            var node = new VirtualNode(
                    Office.SHAPE, model, store, Witness.Call::request, Chance.NONE, Witness.NONE, start);
            node.awaitIdle();
            // They would ask Stripe.
            List.of("disputes", "checkouts").forEach(rule -> node.pause(Names.RECONCILIATION_RULES + rule, true));
            var periods = RetentionPeriods.NONE.with("Usage", new RetentionPeriods.Setting(keep, null, start));
            var expiry = new Expiry(new VirtualPurges(node, model, store, periods));
            var bytes = new ArrayList<Long>();
            for (int month = 1; month <= MONTHS; month++) {
                node.advanceTo(start.atZone(ZoneOffset.UTC).plusMonths(month).toInstant());
                expiry.run(Objects.requireNonNull(model.noun("Usage")));
                new CleanUp(store, () -> model, Thread::startVirtualThread)
                        .run(node.now().minus(Retention.DEFAULT));
                bytes.add(size(data));
                assertThat(await(store.count("Invoice", Filter.EVERY))).isEqualTo(3L * month);
            }
            assertThat(await(store.problems(null))).isEmpty();
            var invoices = await(store.rows("Invoice", Filter.EVERY, List.of(), 1_000, null)).items().stream()
                    .map(row -> String.valueOf(row.entity().state()));
            return new Years(bytes, invoices.toList(), await(store.count("Usage", Filter.EVERY)));
        }
    }

    /** Includes the pages that are still in SQLite's own log, and the free ones. */
    private static long size(Path data) throws IOException {
        try (var db = DriverManager.getConnection("jdbc:sqlite:" + data.resolve("kontor.db"));
                var query = db.createStatement();
                var row =
                        query.executeQuery("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size")) {
            return row.getLong(1);
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }

    @Test
    void withARetentionOfNinetyDaysTheStoreLevelsOffAndTheInvoicesAreTheSame() throws IOException {
        var kept = live(null);
        var expired = live(Duration.ofDays(90));
        Files.write(
                Path.of("target/metering-years.csv"),
                IntStream.range(0, MONTHS)
                        .mapToObj(i -> (i + 1) + "," + kept.bytes().get(i) + ","
                                + expired.bytes().get(i))
                        .toList());

        assertThat(expired.invoices()).hasSize(3 * MONTHS).isEqualTo(kept.invoices());
        assertThat(expired.rows()).isEqualTo(90L * CALLS);
        // The invoices stay.
        assertThat(expired.bytes().getLast() - expired.bytes().get(11))
                .isLessThan((kept.bytes().getLast() - kept.bytes().get(11)) / 10);
    }
}

package kontor.examples.apifirst;

import static kontor.sdk.Do.money;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import kontor.examples.vocabulary.$;
import kontor.sdk.builtin.Invoice;
import org.junit.jupiter.api.Test;

/** The bookkeeping, on a real database. */
class LedgerTest {
    private static final String URL = "jdbc:h2:mem:ledger";

    @Test
    void eachOwnInvoiceIsBookedOnceWheneverTheNodeDies() throws SQLException {
        try (var database = DriverManager.getConnection(URL)) {
            rehearse(APIBusiness.class)
                    .withDatabase("ledger", URL)
                    .when($.Invoice.create, new Invoice.Create("ada", money("2.35"), null, "2026-11-api"))
                    .when($.Invoice.create, new Invoice.Create("ada", money("99.00"), null, "2026-11"))
                    .afterCrashAtEveryStep()
                    .thenNothingFails();

            var lines = new ArrayList<String>();
            try (var rows = database.createStatement().executeQuery("select * from ledger order by account")) {
                while (rows.next()) {
                    lines.add(rows.getString(1) + " " + rows.getString(2) + " " + rows.getLong(3));
                }
            }
            assertThat(lines).containsExactly("ada:2026-11-api receivables 235", "ada:2026-11-api revenue -235");
        }
    }
}

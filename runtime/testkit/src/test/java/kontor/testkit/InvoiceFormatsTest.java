package kontor.testkit;

import static kontor.sdk.Do.money;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import kontor.sdk.Business;
import kontor.sdk.builtin.Invoice;
import kontor.testkit.words.$;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InvoiceFormatsTest {
    static final class Office implements Business {}

    private static Invoice.Create invoice(String period) {
        return new Invoice.Create("ada", money("10"), null, period);
    }

    @Test
    void aSeriesKeepsItsFormatAndItsCount() {
        rehearse(Office.class)
                .when($.Invoice.create, invoice("a").inSeries("RE"))
                .when($.Invoice.create, invoice("b").inSeries("RE", "RE/####/X"))
                .when($.Invoice.create, invoice("c").inSeries("RE"))
                .afterCrashAtEveryStep()
                .then(world -> assertThat(world.list($.Invoice))
                        .map(Invoice::reference)
                        .containsExactly("RE-1", "RE/0002/X", "RE/0003/X"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"RE", "#####", "RE-##-##", "RE-#\n"})
    void aFormatWithoutTheSeriesOrWithoutOneNumberIsRefusedAndTakesNoNumber(String format) {
        rehearse(Office.class)
                .when($.Invoice.create, invoice("a").inSeries("RE", format))
                .when($.Invoice.create, invoice("b").inSeries("RE"))
                .thenFails("KON-2500")
                .then(world -> assertThat(world.list($.Invoice))
                        .map(Invoice::reference)
                        .containsExactly("RE-1"));
    }
}

package kontor.kernel.builtin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Invoice.Prices;
import kontor.sdk.builtin.Payment;
import kontor.seeds.SeededTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lines of an invoice add up to its amount. */
final class InvoicingTest {
    private static Invoice invoice(String amount, String... items) {
        var lines = Arrays.stream(items)
                .map(item -> new Invoice.Item("item", new BigDecimal(item), null))
                .toList();
        return Invoicing.invoice("i-1", new Invoice.Create("ada", new BigDecimal(amount), lines, null));
    }

    private static List<String> lines(Invoice invoice) {
        return invoice.items().stream()
                .map(item -> item.amount().toPlainString())
                .toList();
    }

    private static void addsUp(Invoice invoice) {
        assertThat(invoice.items().stream().map(Invoice.Item::amount).reduce(BigDecimal.ZERO, BigDecimal::add))
                .isEqualByComparingTo(invoice.amount());
    }

    @Test
    void fractionsOfACentAreRoundedOnceForTheTotal() {
        var invoice = invoice("1.005", "0.335", "0.335", "0.335");
        assertThat(invoice.amount()).isEqualTo("1.01");
        assertThat(lines(invoice)).containsExactly("0.34", "0.33", "0.34");
        addsUp(invoice);
    }

    @Test
    void aDiscountIsALineToo() {
        var invoice = invoice("89.10", "99", "-9.9");
        assertThat(lines(invoice)).containsExactly("99.00", "-9.90");
        addsUp(invoice);
    }

    @Test
    void anAmountThatItsCallerHasRoundedIsTheSumAllTheSame() {
        addsUp(invoice("1.01", "0.335", "0.335", "0.335"));
        addsUp(invoice("0.67", "0.333", "0.333"));
    }

    @Test
    void anAmountThatIsNotTheSumIsRefused() {
        assertThatThrownBy(() -> invoice("100", "0.34", "0.34")).hasMessageContainingAll("100.00", "0.68");
        assertThatThrownBy(() -> invoice("1.02", "0.335", "0.335", "0.335")).hasMessageContaining("1.01");
    }

    @Test
    void anInvoiceWithoutItemsHasItsAmount() {
        assertThat(invoice("9.5").amount()).isEqualTo("9.50");
    }

    /** Returns a request for items that are written as {@code 100} or, with a tax rate, as {@code 100@8.1}. */
    private static Invoice.Create request(String currency, String items) {
        var lines = Stream.of(items.split(" ")).map(item -> item.split("@")).map(parts -> {
            var line = new Invoice.Item("item", new BigDecimal(parts[0]), null);
            return parts.length == 1 ? line : line.taxed(parts[1]);
        });
        return Invoice.Create.of("ada", currency, lines.toList());
    }

    private static Invoice invoice(Invoice.Create request) {
        return Invoicing.invoice("i-1", request);
    }

    @ParameterizedTest
    @CsvSource({
        "CHF, NET, 100@8.1, 108.10, 100.00, 8.10",
        "CHF, GROSS, 108.10@8.1, 108.10, 100.00, 8.10",
        "CHF, NET, 100@8.1 50@2.6 20 10@0, 189.40, 180.00, 9.40",
        "EUR, NET, 0.13@19 0.13@19 0.13@19.0, 0.46, 0.39, 0.07",
        "EUR, NET, 0.50@19, 0.60, 0.50, 0.10",
        "EUR, NET, -0.50@19, -0.60, -0.50, -0.10",
        "EUR, GROSS, 9.99@19, 9.99, 8.39, 1.60",
        "JPY, NET, 333.4@10 333.4@10 333.4@8, 1094, 1000, 94",
        "KWD, NET, 4.8805@5, 5.125, 4.881, 0.244"
    })
    void taxIsRoundedOnceForEachRateInTheCurrencysMinorUnit(
            String currency, Prices prices, String items, String amount, String net, String tax) {
        var invoice = invoice(request(currency, items).withPrices(prices));

        assertThat(Arrays.asList(invoice.amount(), invoice.net(), invoice.tax()))
                .containsExactly(new BigDecimal(amount), new BigDecimal(net), new BigDecimal(tax));
    }

    @Test
    void eachRateIsListedOnceTheLowestFirst() {
        var invoice = invoice(request("CHF", "100@8.1 50@2.6 20 100@8.10").withPrices(Prices.NET));

        assertThat(Json.text(Json.of(invoice.taxes()).get(1))).contains("8.1", "200", "16.2");
        assertThat(invoice.taxes())
                .extracting(tax -> tax.amount().toPlainString())
                .containsExactly("1.30", "16.20");
    }

    @ParameterizedTest
    @CsvSource({"CHF, 10.02, 0.05, 10.00, -0.02", "CHF, 10.03, 0.05, 10.05, 0.02", "KWD, 5.125, 0.01, 5.130, 0.005"})
    void theAmountToPayCanBeRoundedToAMultiple(String currency, String item, String step, String amount, String rest) {
        var invoice = invoice(request(currency, item).roundedTo(step));

        assertThat(invoice.amount()).isEqualTo(amount);
        assertThat(invoice.rounding()).isEqualTo(rest);
    }

    @SeededTest(1)
    void anyInvoiceAddsUp(long seed) {
        var random = new Random(seed);
        for (int i = 0; i < 2_000; i++) {
            var items = Stream.generate(() -> BigDecimal.valueOf(random.nextLong(-99_999, 9_999_999), 4)
                            + List.of("", "@2.6", "@19").get(random.nextInt(3)))
                    .limit(random.nextInt(5))
                    .reduce("1@8.1", (a, b) -> a + " " + b);
            var prices = random.nextBoolean() ? Prices.NET : Prices.GROSS;
            var invoice = invoice(request(List.of("JPY", "CHF", "KWD").get(i % 3), items)
                    .withPrices(prices)
                    .roundedTo("1"));
            var lines = invoice.items().stream().map(Invoice.Item::amount).reduce(BigDecimal.ZERO, BigDecimal::add);

            assertThat(invoice.net().add(invoice.tax()).add(invoice.rounding()))
                    .as("seed %d", seed)
                    .isEqualTo(invoice.amount());
            assertThat(lines)
                    .as("seed %d", seed)
                    .isEqualTo(
                            prices == Prices.NET ? invoice.net() : invoice.net().add(invoice.tax()));
        }
    }

    @Test
    void aRequestThatCouldBeMisreadIsRefused() {
        assertThatThrownBy(() -> invoice(request("CHF", "100@8.1"))).hasMessageContainingAll("net", "gross");
        assertThatThrownBy(() -> invoice(request("CHF", "100@810").withPrices(Prices.NET)))
                .hasMessageContaining("from 0 to 100");
        assertThatThrownBy(() -> invoice(request("JPY", "100").roundedTo("0.05")))
                .hasMessageContaining("a multiple of 1 JPY");
        assertThatThrownBy(() -> invoice(request("XAU", "1"))).hasMessageContaining("XAU has no minor unit");
    }

    @Test
    void aRequestInEurosIsWrittenAsNodesOfEarlierReleasesWriteIt() {
        var item = new Invoice.Item("item", BigDecimal.ONE, null);

        assertThat(Json.text(Json.of(new Invoice.Create("ada", BigDecimal.ONE, List.of(item), null))))
                .isEqualTo("""
                {"account":"ada","amount":1,"items":[{"description":"item","amount":1,"units":null}],"period":null}""");
        assertThat(Json.text(Json.of(new Payment.Process("o-1", "ada", BigDecimal.ONE))))
                .isEqualTo("""
                {"order":"o-1","customer":"ada","amount":1}""");
        assertThat(Json.of(request("CHF", "1@8.1")).at("/items/0/taxRate").asText())
                .isEqualTo("8.1");
    }

    @SeededTest(49)
    void aLineInWholeCentsStaysAndNoLineMovesByACent(long seed) {
        assertThat(lines(invoice("90.005", "10.005", "-20.00", "100.00"))).containsExactly("10.01", "-20.00", "100.00");
        var random = new Random(seed);
        for (int round = 0; round < 2_000; round++) {
            var given = random.ints(1 + random.nextInt(6), -9_999, 9_999)
                    .mapToObj(units -> BigDecimal.valueOf(units, 2 + random.nextInt(2)))
                    .toList();
            var sum = given.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
            var invoice = invoice(
                    sum.toString(), given.stream().map(BigDecimal::toString).toArray(String[]::new));

            addsUp(invoice);
            for (int i = 0; i < given.size(); i++) {
                assertThat(invoice.items()
                                .get(i)
                                .amount()
                                .subtract(given.get(i))
                                .abs())
                        .as("%s", given)
                        .isLessThan(new BigDecimal("0.01"));
            }
        }
    }
}

package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static kontor.node.console.Console.fresh;
import static kontor.node.console.Find.button;
import static kontor.node.console.Find.field;
import static kontor.node.console.Find.hasText;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Numbers pass between the console and the node unchanged, in both directions. */
@UsesConsole
@Tag("slow")
class ConsoleNumbersTest {
    /** More digits than a browser's numbers have. */
    private static final String LARGE = "9007199254740993";

    private final Console console;

    ConsoleNumbersTest(Console console) {
        this.console = console;
    }

    @Test
    void aPriceThatIsTypedKeyByKeyIsSentAsItIsTyped() {
        try (var window = console.open()) {
            var page = window.go("events?send=Subscription.created");
            field(page, "amount").fill("");
            field(page, "amount").pressSequentially("29.90");
            assertThat(field(page, "amount")).hasValue("29.90");
            button(page, "As JSON").click();
            assertThat(page.getByLabel("JSON")).hasValue(Pattern.compile("\"amount\": 29\\.90\\b"));
            button(page, "As form").click();
            assertThat(field(page, "amount")).hasValue("29.90");

            var sent = page.waitForRequest("**/events", () -> {
                field(page, "id").fill(fresh("s"));
                field(page, "account").fill("nobody@example.com");
                var customer = page.getByRole(AriaRole.GROUP, new Page.GetByRoleOptions().setName("customer"));
                customer.getByLabel(Pattern.compile("^id ")).fill(fresh("c"));
                customer.getByLabel(Pattern.compile("^email ")).fill("nobody@example.com");
                button(page, "Send").click();
            });
            assertThat(sent.postData()).contains("\"amount\":29.90");
        }
    }

    @Test
    void aLargeNumberIsShownAndFoundWithAllItsDigits() {
        var email = console.converted();
        console.call("PATCH", "/db/Account/" + email, "{\"credits\":" + LARGE + "}");
        try (var window = console.open()) {
            assertThat(window.go("db/Account/" + email).locator("dl.facts")).containsText(LARGE);

            var page = window.go("db/Account");
            filter(page, "credits", LARGE);
            assertThat(page.locator("tbody tr")).hasCount(1);
            assertThat(page.url()).contains(LARGE);
        }
    }

    @Test
    void aFractionInTheFilterOfAWholeNumberIsRefused() {
        try (var window = console.open()) {
            var page = window.go("db/Account");
            filter(page, "credits", "29,90");
            assertThat(page.getByRole(AriaRole.ALERT).filter(hasText("29,90"))).isVisible();
        }
    }

    @Test
    void numbersInJsonKeepTheirText() {
        var json = "{\"a\":29.90,\"b\":[9007199254740993,1e3,-0.0],\"c\":\"1.50 \\\" 2.50\",\"d\":7}";
        try (var window = console.open()) {
            var page = window.go("");
            assertThat(page.evaluate(
                            "async (json) => { const { parse, text } = await import('/console/exact.js'); return text(parse(json)); }",
                            json))
                    .isEqualTo(json);
        }
    }

    @Test
    void numbersAreReadAsPeopleTypeThemOrNotAtAll() {
        var table = """
                29.|29  .5|0.5  007|7  +5|5  29,90|29.90  0,125|0.125  1234,567|1234.567  −5,5|-5.5  5.-|5
                1.234,50|1234.50  1,234.50|1234.50  1’234.50|1234.50  1\u202f234,50|1234.50  1.234.567|1234567
                12,34,567.5|1234567.5  9.007.199.254.740.993,10|9007199254740993.10
                1.234|1234 or 1.234  -12,500|-12500 or -12.500
                1,23,4|?  1.23.456|?  1,234,56|?  12 34|?  1.234,567.8|?  €5|?  5%|?  1e3|?  --5|?  -|?  ,|?  (5)|?""";
        var expected = Stream.of(table.split("  |\n"))
                .map(pair -> pair.split("\\|", -1))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        try (var window = console.open()) {
            assertThat(window.go("").evaluate("""
                            async (all) => {
                              const { number } = await import('/console/entered.js');
                              const meaning = (read) => read.json ?? (read.choices.map(([, one]) => one.json).join(' or ') || '?');
                              return Object.fromEntries(all.map((one) => [one, meaning(number(one))]));
                            }""", List.copyOf(expected.keySet())))
                    .isEqualTo(expected);
        }
    }

    @Test
    void aNodeForDevelopmentSaysWhatItMakesUp() {
        try (var window = console.open()) {
            var page = window.page();
            window.go("schedules");
            assertThat(page.getByRole(AriaRole.NOTE))
                    .hasText("Development: payments, parcels, answers of language models are simulated.");
        }
    }

    private static void filter(Page page, String field, String value) {
        page.getByLabel("Field").selectOption(field);
        page.getByLabel("Value").fill(value);
        button(page, "Filter").click();
    }
}

package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.node.console.Console.fresh;
import static kontor.node.console.Find.button;
import static kontor.node.console.Find.field;
import static kontor.node.console.Find.hasText;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser.NewContextOptions;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route.FulfillOptions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import javax.imageio.ImageIO;
import kontor.node.access.Caller;
import kontor.node.console.Browser.Window;
import kontor.node.http.Rentals;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A clerk in Zurich reads, edits, adds up and downloads rows, within the roles of a key. */
@UsesConsole
@Tag("slow")
class ConsoleClerkTest {
    private static Rentals rentals;
    private static Caller clerk;

    private final Console console;

    ConsoleClerkTest(Console console) {
        this.console = console;
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        rentals = Rentals.start(folder);
        clerk = rentals.with("read:Rental", "write:Rental", "read:Renter", "write:Renter", "read:Bike");
    }

    @AfterAll
    static void stop() {
        rentals.close();
    }

    private Window open(Caller caller, int width) {
        var options = new NewContextOptions().setTimezoneId("Europe/Zurich").setViewportSize(width, 800);
        var window = console.open(caller.url(), options);
        window.page().addInitScript("if (window === top) sessionStorage.setItem('kontor.key', '" + caller.key() + "')");
        return window;
    }

    private static String rowsOf(String renter) {
        return "db/Rental?where=" + URLEncoder.encode("{\"by\":{\"$eq\":\"" + renter + "\"}}", UTF_8);
    }

    private static String stored(String rental) {
        return rentals.root().get("/db/Rental/" + rental).text();
    }

    private static Locator below(Page page, String name) {
        return field(page, name).locator("xpath=ancestor::div[@class='field'][1]");
    }

    private static void save(Page page) {
        button(page, "Save").click();
        assertThat(page.getByRole(AriaRole.DIALOG)).hasCount(0);
    }

    @Test
    void allColumnsAreShownUntilSomeAreHiddenAndTheDownloadHasTheChosenOnes() {
        var ada = rentals.renter("Ada");
        rentals.rental(ada, "'price':1,'note':'the last field','deposit':{'amount':5865,'currency':'CHF'}");
        try (var window = open(clerk, 1280)) {
            var page = window.go(rowsOf(ada));
            assertThat(page.locator("tbody")).containsText("the last field");
            assertThat(page.locator("td[data-title='deposit.amount']")).hasText("5865");
            button(page, "Columns").click();
            button(page, "None").click();
            page.getByRole(AriaRole.DIALOG).getByLabel("note").check();
            page.reload();
            assertThat(page.locator("th")).hasText(new String[] {"id", "note"});

            // The workbook's writer is in a later module, whose TablesTest reads the cells.
            var asked = new AtomicReference<String>();
            page.route("**/workbooks/Rental?*", route -> {
                asked.set(URLDecoder.decode(route.request().url(), UTF_8)
                        + route.request().headerValue("authorization"));
                route.fulfill(new FulfillOptions().setBody("cells"));
            });
            var download = page.waitForDownload(() -> button(page, "Download").click());
            assertThat(download.suggestedFilename()).isEqualTo("Rental.xlsx");
            assertThat(download.path()).hasContent("cells");
            assertThat(asked.get()).contains("columns=id,note", ada, clerk.key());
        }
    }

    @Test
    void aReferenceIsALinkWithANameOnlyForThoseWhoMayReadIt() {
        var ada = rentals.renter("Ada <b>Lovelace</b>");
        var bike = rentals.create("Bike", "'title':'Tandem'");
        var rental = rentals.rental(ada, "'price':1,'bike':'gone','extras':[{'spare':'" + bike + "','days':2}]");
        try (var window = open(clerk, 1280)) {
            var page = window.go("db/Rental/" + rental);
            assertThat(page.locator("dl.facts a")).hasText(new String[] {"Ada <b>Lovelace</b>", "Tandem"});
            window.go(rowsOf(ada))
                    .locator("tbody a")
                    .filter(hasText("Lovelace"))
                    .click();
            assertThat(Find.heading(page, "Renter " + ada)).isVisible();
        }
        try (var window = open(rentals.with("read:Rental"), 1280)) {
            var page = window.go(rowsOf(ada));
            assertThat(page.locator("td[data-title='by']")).hasText(ada);
            assertThat(button(page, "New Rental")).hasCount(0);
            page.locator("tbody a").click();
            assertThat(page.locator("dl.facts")).containsText(ada);
            assertThat(button(page, "Edit")).hasCount(0);
        }
    }

    @Test
    void anEntityIsCreatedFromInputAsPeopleTypeIt() {
        var name = fresh("Grace");
        var grace = rentals.renter(name);
        var id = fresh("r");
        try (var window = open(clerk, 1280)) {
            var page = window.go("db/Rental");
            button(page, "New Rental").click();
            button(page, "Save").click();
            assertThat(below(page, "price").locator(".problem")).isVisible();
            field(page, "id").fill(id);
            field(page, "by").fill(name.substring(1));
            assertThat(page.locator("dialog option[value='" + grace + "']")).hasText(name);
            field(page, "by").fill(grace);
            field(page, "price").fill("-1");
            button(page, "Save").click();
            assertThat(below(page, "price").locator(".problem")).containsText("0");
            assertThat(field(page, "price")).isFocused();

            field(page, "price").fill("1.234,50");
            field(page, "metres").fill("9 007 199 254 740 993");
            field(page, "from").fill("2026-04-03");
            assertThat(below(page, "from")).containsText("3 April 2026");
            field(page, "damage").fill("1,500");
            field(page, "returned").fill("2026-03-29T02:30");
            assertThat(below(page, "returned")).containsText("does not exist");
            field(page, "returned").fill("2026-10-25T02:30");
            button(page, "the second").click();
            button(page, "Save").click();
            assertThat(field(page, "damage")).isFocused();
            button(page, "1500, without decimals").click();
            save(page);
            assertThat(Find.heading(page, "Rental " + id)).isVisible();
        }
        assertThat(stored(id))
                .contains("\"price\":1234.50,", "\"metres\":9007199254740993,", "\"damage\":1500,")
                .contains("\"from\":\"2026-04-03\"", "\"returned\":\"2026-10-25T01:30:00Z\"");
    }

    @Test
    void anEditChangesOnlyItsFieldsAndAnotherPersonsChangeIsNeverOverwrittenUnseen() {
        var kept = "'metres':9007199254740993,'damage':1.234,'returned':'2026-01-01T10:00:00.123456Z'";
        var rental = rentals.rental(rentals.renter("Ada"), "'price':10.00," + kept);
        try (var window = open(clerk, 1280)) {
            var page = window.go("db/Rental/" + rental);
            button(page, "Edit").click();
            field(page, "price").fill("12,50");
            rentals.root().send("PATCH", "/db/Rental/" + rental, "{'price':11.00,'note':'theirs'}");
            button(page, "Save").click();
            assertThat(page.getByRole(AriaRole.ALERT)).containsText("somebody else has changed price, note");
            assertThat(below(page, "price")).containsText("Meanwhile changed to: 11.00");
            assertThat(field(page, "note")).hasValue("theirs");
            assertThat(stored(rental)).contains("\"price\":11.00");
            save(page);
            assertThat(page.locator("dl.facts .changed")).hasText(new String[] {"12.50 was 11.00"});
        }
        assertThat(stored(rental))
                .contains("theirs")
                .contains(kept.replace('\'', '"').split(","));
    }

    @Test
    void aTimeKeepsItsOffsetAndTwoPeopleMayChangeTwoPartsOfOneRecord() {
        var rental = rentals.rental(
                rentals.renter("Ada"),
                "'price':1,'due':'2026-12-31T18:00:00-08:00','deposit':{'amount':5,'currency':'CHF'}");
        try (var window = open(clerk, 1280)) {
            var page = window.go("db/Rental/" + rental);
            button(page, "Edit").click();
            field(page, "due").fill("2027-01-01T04:00");
            field(page, "amount").fill("7");
            rentals.root().send("PATCH", "/db/Rental/" + rental, "{'deposit':{'amount':5,'currency':'EUR'}}");
            button(page, "Save").click();

            assertThat(page.getByRole(AriaRole.ALERT)).containsText("somebody else has changed deposit");
            assertThat(page.locator("form .problem")).hasCount(0);
            save(page);
        }
        assertThat(stored(rental))
                .contains("{\"amount\":7,\"currency\":\"EUR\"}")
                .containsPattern("2026-12-31T19:00(:00)?-08:00");
    }

    @Test
    void aLostAnswerCreatesNoSecondEntityAndATakenValueIsRefusedAtItsField() {
        var name = fresh("Lost");
        rentals.create("Renter", "'name':'Ada','licence':'" + name + "'");
        try (var window = open(clerk, 1280)) {
            var page = window.go("db/Renter");
            button(page, "New Renter").click();
            field(page, "name").fill(name);
            field(page, "licence").fill(name);
            button(page, "Save").click();
            assertThat(below(page, "licence").locator(".problem")).isVisible();
            field(page, "licence").fill("");
            page.route("**/db/Renter", route -> {
                route.fetch();
                route.fulfill(new FulfillOptions().setStatus(504).setBody("Gateway Timeout"));
            });
            button(page, "Save").click();
            assertThat(page.getByRole(AriaRole.ALERT)).containsText("Save again");
            page.unrouteAll();
            save(page);
        }
        assertThat(rentals.root().get("/db/Renter?limit=1000").text()).containsOnlyOnce("\"name\":\"" + name);
    }

    @Test
    void aFileIsUploadedPreviewedAndDownloadedButNeverRun() throws IOException {
        var picture = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(40, 30, BufferedImage.TYPE_INT_RGB), "png", picture);
        var script = "<script>console.error('run')</script>";
        var rental = rentals.rental(rentals.renter("Ada"), "'price':1");
        try (var window = open(clerk, 360)) {
            var page = window.go("db/Rental/" + rental);
            button(page, "Edit").click();
            field(page, "photo").setInputFiles(new FilePayload("false.png", "image/png", script.getBytes(UTF_8)));
            assertThat(below(page, "photo")).containsText("false.png was not uploaded");
            field(page, "photo").setInputFiles(new FilePayload("a.html", "text/html", script.getBytes(UTF_8)));
            button(page, "a.html").click();
            assertThat(page.locator("dialog pre")).hasText(script);
            page.keyboard().press("Escape");
            field(page, "photo").setInputFiles(new FilePayload("Schäden 1.png", "image/png", picture.toByteArray()));
            assertThat(button(page, "Schäden 1.png")).isVisible();
            save(page);

            assertThat(page.locator("dl.facts img")).hasJSProperty("naturalWidth", 40);
            button(page, "Schäden 1.png").click();
            var download = page.waitForDownload(() -> button(page, "Download").click());
            assertThat(download.path()).hasBinaryContent(picture.toByteArray());
        }
    }

    @Test
    void sumsHaveATotalAndAChartForEachCurrencyAndFitAPhone() {
        var ada = rentals.renter("Ada");
        rentals.rental(ada, "'price':9007199254740993.10,'currency':'CHF','from':'2026-01-05'");
        rentals.rental(ada, "'price':0.20,'currency':'CHF','from':'2026-03-05'");
        rentals.rental(ada, "'price':500,'currency':'JPY','from':'2026-03-06'");
        try (var window = open(clerk, 360)) {
            var page = window.go(rowsOf(ada));
            page.locator(".views").getByText("Sums").click();
            assertThat(page.locator(".totals b")).hasText(new String[] {"9 007 199 254 740 993.30 CHF", "500 JPY"});
            assertThat(page.locator("figure:has(canvas) figcaption"))
                    .hasText(new String[] {"price in CHF per month", "price in JPY per month"});
            page.getByLabel("Group by").selectOption("by");
            assertThat(page.locator("tbody a")).hasText(new String[] {"Ada", "Ada"});
            assertThat(page.evaluate("document.documentElement.scrollWidth")).isEqualTo(360);
            button(page, "New Rental").click();
            assertThat(page.getByRole(AriaRole.DIALOG).evaluate("box => box.scrollWidth - box.clientWidth"))
                    .isEqualTo(0);
        }
    }
}

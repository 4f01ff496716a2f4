package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static kontor.node.console.Find.button;
import static kontor.node.console.Find.hasText;
import static kontor.node.console.Find.heading;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kontor.node.access.Caller;
import kontor.node.access.Office;
import kontor.node.access.Office.Cell;
import kontor.node.access.UsesOffice;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sign-in, and the table of roles and calls of docs/reference/access.md, in a real browser. */
@UsesConsole
@UsesOffice
@Tag("slow")
class ConsoleRolesTest {
    private static final String REFUSAL = "main .failure:has-text('KON-1650')";

    private final Console console;
    private final Office office;

    ConsoleRolesTest(Console console, Office office) {
        this.console = console;
        this.office = office;
    }

    private static void signIn(Page page, String user) {
        button(page, "Sign in").click();
        page.getByLabel("User").fill(user);
        button(page, "Log in").click();
    }

    /** Waits for a success or a refusal; returns whether it was the success. */
    private static boolean shows(Page page, String success) {
        page.locator(REFUSAL + ", " + success).first().waitFor();
        return page.locator(REFUSAL).count() == 0;
    }

    private static boolean opens(Page page, String place, String title, String content) {
        page.evaluate("place => location.hash = '#/' + place", place);
        heading(page, title).waitFor();
        return shows(page, "main " + content);
    }

    private static boolean sends(Page page, String type) {
        opens(page, "events", "Events", "tbody a");
        if (button(page, "Send an event …").count() == 0) {
            return false;
        }
        button(page, "Send an event …").click();
        assertThat(page.locator("dialog option[value='Usage.track']")).isAttached();
        var offered = page.locator("dialog option[value='" + type + "']").count() > 0;
        if (offered) {
            page.locator("dialog select").first().selectOption(type);
            Find.field(page, "account").fill("ada@example.com");
            button(page, "Send").click();
        }
        var sent = offered && shows(page, "dialog .note:has-text('Accepted')");
        button(page, "Close").click();
        return sent;
    }

    private static boolean runsSchedule(Page page) {
        if (!opens(page, "schedules", "Schedules", "tbody a")
                || button(page, "Run now").count() == 0) {
            return false;
        }
        var run = page.locator("tr").filter(hasText(Office.SCHEDULE)).getByText("Run now");
        return page.waitForResponse("**/run", run::click).ok() || shows(page, REFUSAL);
    }

    private static boolean addsKey(Page page) {
        if (!opens(page, "keys", "Keys", "form")) {
            return false;
        }
        page.getByLabel("Name").fill(Office.fresh("console"));
        page.locator("input[name=roles]").fill("reader");
        button(page, "Add key").click();
        return shows(page, ".secret");
    }

    private static boolean does(Page page, String call) {
        return switch (call) {
            case "list accounts" -> opens(page, "db/Account", "Account", "tbody a");
            case "list deliveries" -> opens(page, "deliveries", "Deliveries", "tbody :is(a, button)");
            case "list messages" -> opens(page, "events", "Events", "tbody a");
            case "list runs" -> opens(page, "runs", "Runs", "tbody a");
            case "see the node" -> opens(page, "node", "Node", "tbody code");
            case "send Usage.track", "send API.generateKey" -> sends(page, call.substring("send ".length()));
            case "run a schedule" -> runsSchedule(page);
            case "add a key" -> addsKey(page);
            default -> throw new AssertionError("no page for " + call);
        };
    }

    @Test
    void eachRoleDoesWhatTheTableSaysAfterSigningIn() throws IOException {
        var byRole = Office.table().stream()
                .filter(cell -> !cell.call().equals("import an account"))
                .collect(Collectors.groupingBy(Cell::role));
        try (var window = console.open(office.url())) {
            var page = window.page();
            page.navigate("/#/node");
            byRole.forEach((role, cells) -> {
                office.provider().user(role, Map.of("roles", List.of(role)));
                signIn(page, role);
                assertThat(page.locator(".caller")).containsText(role + "@example.com");
                cells.forEach(cell -> Assertions.assertThat(does(page, cell.call()))
                        .as(cell.toString())
                        .isEqualTo(cell.allowed()));
                button(page, "Sign out").click();
            });
            button(page, "Sign in").waitFor();
        }
        Assertions.assertThat(office.root().get("/keys").each("name")).doesNotContain("admin@example.com");
        Assertions.assertThat(office.root().get("/events?type=Usage.track").text())
                .contains("\"by\":\"clerk@example.com\"");
    }

    @Test
    void aRunHasButtonsOnlyForThoseWhoMayOperateOrExportIt() {
        var sleeping = "/runs?state=sleeping&rule=AcmeAnalytics.Lifecycle.trialOver";
        Caller.await(() -> !office.root().get(sleeping).each("id").isEmpty());
        var buttons = Map.of("reader", new String[] {}, "operate", new String[] {"Wake", "Cancel"});
        buttons.forEach((role, expected) -> {
            try (var window = console.open(office.url())) {
                var page = window.page();
                page.navigate("/#" + sleeping);
                page.getByLabel("Or use a key").fill(office.as(role).key());
                button(page, "Enter").click();
                page.locator("tbody input").first().check();
                assertThat(page.locator("main .actions button")).containsText(expected);
                assertThat(page.locator("main .actions button")).hasCount(expected.length);
                page.locator("tbody a").first().click();
                assertThat(page.locator("dl.facts .state")).hasText("sleeping");
                assertThat(page.locator("main .action button"))
                        .hasText(role.equals("reader") ? new String[] {"Export"} : expected);
            }
        });
    }

    @Test
    void aClerkReturnsToThePageSeesItsOwnMenuAndIsAskedAgainAfterARevocation() {
        office.provider().user("kim", Map.of("groups", List.of("support")));
        try (var window = console.open(office.url())) {
            var page = window.page();
            page.navigate("/?code=stray&state=stray#/db");
            assertThat(page.locator(".failure")).containsText("not started in this tab");
            signIn(page, "unknown");
            assertThat(page.locator(".failure")).containsText("access_denied");
            page.navigate("/#/tasks");
            signIn(page, "kim");
            assertThat(page).hasURL(office.url() + "/#/tasks");
            assertThat(page.locator("nav.places a")).hasText(new String[] {"Kontor", "Events", "Entities", "Tasks"});
            office.root().post("/keys/kim@example.com/revoke", "");
            page.locator("nav.places")
                    .getByText("Entities")
                    .or(page.locator(".gate h1"))
                    .click();
            assertThat(page.locator(".gate .failure")).containsText("revoked");
            page.getByLabel("Or use a key").fill(" " + office.as("monitor").key() + " ");
            button(page, "Enter").click();
            assertThat(page.locator("nav.places a")).hasText(new String[] {"Kontor", "Node"});
        }
    }
}

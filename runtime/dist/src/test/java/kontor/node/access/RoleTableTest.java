package kontor.node.access;

import static kontor.node.access.Office.SCHEDULE;
import static kontor.node.access.Office.fresh;
import static kontor.node.cli.CommandLines.command;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.node.access.Caller.Answer;
import kontor.node.access.Office.Cell;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The table of roles and calls in docs/reference/access.md. The console's cells are in {@code ConsoleRolesTest}. */
@UsesOffice
@Tag("slow")
class RoleTableTest {
    private static final String ACCOUNT = "{'account':'ada@example.com'}";
    private static final Map<String, String> TOOLS = Map.of(
            "list accounts", "list_Account",
            "list deliveries", "list_Delivery",
            "list runs", "runs",
            "send Usage.track", "send_Usage_track",
            "send API.generateKey", "send_API_generateKey");

    private final Office office;

    RoleTableTest(Office office) {
        this.office = office;
    }

    private static void check(Cell cell, boolean done, String text) {
        assertThat(done).as("%s: %s", cell, text).isEqualTo(cell.allowed());
        if (!done) {
            assertThat(text).as(cell.toString()).contains("KON-1650");
            assertThat(text.substring(text.indexOf("it needs")))
                    .as(cell.toString())
                    .contains(cell.needs());
        }
    }

    private static Answer overHttp(Caller caller, String call) {
        return switch (call) {
            case "list accounts" -> caller.get("/db/Account");
            case "list deliveries" -> caller.get("/db/Delivery");
            case "list messages" -> caller.get("/events");
            case "list runs" -> caller.get("/runs");
            case "see the node" -> caller.get("/metrics");
            case "send Usage.track", "send API.generateKey" ->
                caller.post("/events", "{'type':'%s','data':%s}".formatted(call.substring(5), ACCOUNT));
            case "import an account" -> caller.post("/import/Account", "{'rows':[{'id':'imported','status':'trial'}]}");
            case "run a schedule" -> caller.post("/schedules/" + SCHEDULE + "/run", "");
            case "add a key" -> caller.post("/keys", "{'name':'%s','roles':['reader']}".formatted(fresh("http")));
            default -> throw new AssertionError("no request for " + call);
        };
    }

    @Test
    void overHttpWithAKeyAndWithAToken() throws IOException {
        for (var cell : Office.table()) {
            var jwt = office.provider().jwt("robot", Map.of("access", Map.of("roles", List.of(cell.role()))));
            for (var caller : List.of(office.as(cell.role()), office.root().with(jwt))) {
                var answer = overHttp(caller, cell.call());
                assertThat(answer.status()).as(answer.text()).isIn(200, 201, 202, 403);
                check(cell, answer.status() != 403, answer.text());
            }
        }
    }

    @Test
    void overMcpWhereOnlyAllowedToolsAreListed() throws IOException {
        for (var cell : Office.table()) {
            var tool = TOOLS.get(cell.call());
            if (tool != null) {
                var caller = office.as(cell.role());
                var arguments = tool.startsWith("send") ? ACCOUNT : "{}";
                var result = caller.mcp("tools/call", "{'name':'%s','arguments':%s}".formatted(tool, arguments))
                        .path("result");
                check(cell, !result.path("isError").asBoolean(true), result.toString());
                assertThat(isListed(caller, tool, "{}")).as(cell.toString()).isEqualTo(cell.allowed());
            }
        }
    }

    private static boolean isListed(Caller caller, String tool, String cursor) {
        var page = caller.mcp("tools/list", cursor).path("result");
        return page.path("tools")
                        .valueStream()
                        .anyMatch(one -> one.path("name").asText().equals(tool))
                || (page.has("nextCursor")
                        && isListed(
                                caller,
                                tool,
                                "{'cursor':'" + page.get("nextCursor").asText() + "'}"));
    }

    @Test
    void onTheCommandLine(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("accounts.csv"), "id,status\nimported-by-command,trial\n");
        for (var cell : Office.table()) {
            String[] command = switch (cell.call()) {
                case "list accounts" -> new String[] {"export", "Account"};
                case "list deliveries" -> new String[] {"list", "Delivery"};
                case "list messages" -> new String[] {"events"};
                case "list runs" -> new String[] {"runs"};
                case "see the node" -> new String[0];
                case "send Usage.track", "send API.generateKey" ->
                    new String[] {"send", cell.call().substring(5), ACCOUNT.replace('\'', '"')};
                case "import an account" -> new String[] {"import", "Account", file.toString()};
                case "run a schedule" -> new String[] {"schedules", "run", SCHEDULE};
                case "add a key" -> new String[] {"keys", "add", fresh("command"), "--role", "reader"};
                default -> throw new AssertionError("no command for " + cell.call());
            };
            if (command.length > 0) {
                var outcome = command(office.as(cell.role()), command);
                assertThat(outcome.status()).as(outcome.text()).isIn(0, 1);
                // An import asks for the noun's fields first.
                var first =
                        command[0].equals("import") && cell.role().equals("monitor") ? "read:Account" : cell.needs();
                check(new Cell(cell.call(), first, cell.role(), cell.allowed()), outcome.status() == 0, outcome.text());
            }
        }
    }
}

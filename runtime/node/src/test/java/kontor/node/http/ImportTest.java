package kontor.node.http;

import static kontor.node.http.Client.fresh;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code POST /import}: many rows in one request, each with an outcome of its own. */
@UsesSharedNode
@Tag("slow")
class ImportTest {
    private final Client node;

    ImportTest(Client node) {
        this.node = node;
    }

    private Client.Answer rows(String members, String rows) {
        return node.post("/import/Account", "{" + members + "\"rows\":[" + rows + "]}");
    }

    @Test
    void eachRowHasItsOwnOutcome() {
        var id = node.account("\"status\":\"trial\",\"credits\":5");
        var fresh = fresh("a");
        var answer = rows(
                "\"from\":\"accounts.csv\",",
                "{\"id\":\"" + id + "\",\"credits\":5},{\"id\":\"" + id + "\",\"credits\":null,\"nope\":1},"
                        + "{\"id\":\"" + fresh + "\",\"status\":\"trial\"},{\"status\":\"trial\"},7");
        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.json().path("items").findValuesAsText("outcome"))
                .containsExactly("unchanged", "refused", "created", "refused", "refused");
        assertThat(answer.at("/items/1/errors/0/pointer")).isEqualTo("/nope");
        assertThat(answer.at("/items/3/errors/0/pointer")).isEqualTo("/id");
        assertThat(node.get("/db/Account/" + fresh + "/history").at("/items/0/cause/event"))
                .startsWith("import/accounts.csv/");
    }

    @Test
    void aDryRunWritesNothing() {
        var id = fresh("a");
        var answer = rows("\"dryRun\":true,", "{\"id\":\"" + id + "\",\"status\":\"trial\"}");
        assertThat(answer.at("/items/0/outcome")).isEqualTo("created");
        assertThat(node.get("/db/Account/" + id).status()).isEqualTo(404);
    }

    @Test
    void rowsOfOneEntityTakeEffectInTheirOrderInADryRunToo() {
        var id = fresh("a");
        var row = "{\"id\":\"" + id + "\",\"status\":\"trial\",\"credits\":%d}";
        var rows = String.join(",", row.formatted(1), row.formatted(1), row.formatted(2));
        for (var members : new String[] {"\"dryRun\":true,", ""}) {
            assertThat(rows(members, rows).json().path("items").findValuesAsText("outcome"))
                    .containsExactly("created", "unchanged", "changed");
        }
        assertThat(node.get("/db/Account/" + id).at("/state/credits")).isEqualTo("2");
    }

    @Test
    void aMisspeltOptionIsRefusedInsteadOfIgnored() {
        assertThat(rows("\"noRules\":true,", "").at("/detail")).contains("/import/{noun}/no-rules");
        assertThat(rows("\"dry_run\":true,", "").at("/errors/0/pointer")).isEqualTo("/dry_run");
        assertThat(node.post("/import/Account?noRules=true", "{\"rows\":[]}").status())
                .isEqualTo(422);
    }

    @Test
    void aBodyThatIsNotAListOfRowsIsRefusedAsAWhole() {
        assertThat(node.post("/import/Account", "[]").at("/code")).isEqualTo("KON-1422");
        assertThat(node.post("/import/Acount", "{\"rows\":[]}").at("/detail")).contains("did you mean Account");
        assertThat(rows("\"dryRun\":\"yes\",", "").at("/errors/0/pointer")).isEqualTo("/dryRun");
        var tooMany = IntStream.range(0, 1_001).mapToObj(_ -> "{}").collect(Collectors.joining(","));
        assertThat(rows("", tooMany).status()).isEqualTo(413);
    }
}

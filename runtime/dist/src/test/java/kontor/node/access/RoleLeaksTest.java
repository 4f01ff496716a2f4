package kontor.node.access;

import static kontor.node.access.Office.fresh;
import static kontor.node.cli.CommandLines.command;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import kontor.node.access.Caller.Answer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Every way of bypassing a role is closed. */
@UsesOffice
@Tag("slow")
class RoleLeaksTest {
    private static final String ADA = "ada@example.com";
    private static final String USAGE = "{'type':'Usage.track','data':{'account':'%s'}}";

    private final Office office;
    private final Caller root;

    RoleLeaksTest(Office office) {
        this.office = office;
        this.root = office.root();
    }

    private static void needs(String permission, Answer answer) {
        assertThat(answer.status()).as(answer.text()).isEqualTo(403);
        assertThat(answer.at("/detail")).contains("it needs " + permission);
    }

    private String signupRun() {
        return root.get("/events/signup-ada").at("/runs/0/id");
    }

    @Test
    void aCallerWithoutARoleGetsNoRouteButThoseAboutItself() {
        var nobody = root.with(office.provider().jwt("nobody", Map.of("access", Map.of("roles", "of-another-app"))));
        var answered = new ArrayList<String>();
        root.get("/openapi.json")
                .json()
                .path("paths")
                .properties()
                .forEach(path -> path.getValue().fieldNames().forEachRemaining(method -> {
                    var target = path.getKey().replaceAll("\\{\\w+}", "x");
                    if (nobody.send(method.toUpperCase(Locale.ROOT), target, "").status() != 403) {
                        answered.add(target.split("/", -1)[1]);
                    }
                }));
        // The link of a task is its own credential.

        assertThat(answered)
                .containsOnly(
                        "",
                        "console",
                        "health",
                        "api",
                        "auth",
                        "mcp",
                        "webhooks",
                        "decide",
                        "pages",
                        "pay",
                        "unsubscribe");
    }

    @Test
    void theShardsNameOnlyTheVerbsThatTheCallerMaySend() {
        var shards = office.as("write:Customer.signup").get("/shards").json();
        assertThat(shards.path("subjects")).hasToString("{\"Customer.signup\":\"id\"}");
        assertThat(shards.path("owned"))
                .isNotEmpty()
                .hasSize(shards.path("count").asInt());
    }

    @Test
    void everyWayToAnEntityNeedsItsNoun() {
        var other = office.as("read:Usage", "write:Usage");
        var account = "/db/Account/" + ADA;
        for (var path : List.of(account, account + "?version=1", account + "/history", "/db/Account/count")) {
            needs("read:Account", other.get(path));
        }
        needs("read:Account", other.post(account + "/replay", ""));
        needs("read:Account", other.post("/db/Account/search", "{'text':'Ada'}"));
        needs("write:Account", other.send("PATCH", account, "{'credits':1}"));
        needs("write:Account", other.send("DELETE", account, ""));
        needs("write:Task.complete", other.post("/db/Task/t/complete", "{'outcome':'approved'}"));
        needs("read", other.get("/inventory/rows/Account"));
        for (var path : List.of("/forecast", "/inventory/log", "/inventory/matching/Account")) {
            needs("read;", other.get(path));
        }
        assertThat(other.get("/db").each("noun")).containsExactly("Usage");
        assertThat(command(other, "export").text()).doesNotContain("\"noun\":\"Account\"");
    }

    @Test
    void forgettingAndSubscribingAreNotForWriters() {
        var writer = office.as("writer");
        needs("administer:Account", writer.post("/db/Account/" + ADA + "/forget", ""));
        needs("administer:Account", writer.send("DELETE", "/db/Account/" + ADA + "?forget", ""));
        needs("administer:Account", writer.post("/import/Account/no-rules", "{'rows':[]}"));
        needs("administer", writer.post("/subscriptions", "{}"));
        assertThat(office.as("administer:Account")
                        .post("/db/Account/" + ADA + "/forget", "")
                        .at("/code"))
                .as("allowed, but an account has no personal data")
                .isEqualTo("KON-3606");
    }

    @Test
    void aWriteRevealsNothingOfAnEntityThatTheCallerMayNotRead() {
        var writer = office.as("write:Account");
        var changed = writer.send("PATCH", "/db/Account/" + ADA, "{'credits':{'$inc':1}}");
        assertThat(changed.status()).isEqualTo(200);
        assertThat(changed.json().fieldNames()).toIterable().containsOnly("id", "version", "createdAt", "updatedAt");
        needs("read:Account", writer.post("/import/Account", "{'dryRun':true,'rows':[{'id':'" + ADA + "'}]}"));
    }

    @Test
    void theLogShowsOnlyMessagesOfTheRolePageAfterPage() {
        var reader = office.as("read:Customer.signup");
        root.post("/events", Office.signup(fresh("c")), "Prefer", "wait=60");
        var seen = new ArrayList<String>();
        var cursor = "";
        do {
            var page = reader.get("/events?limit=1&cursor=" + cursor);
            seen.addAll(page.each("id"));
            cursor = page.json().path("cursor").asText("");
        } while (!cursor.isEmpty());
        assertThat(seen)
                .hasSizeGreaterThan(1)
                .isEqualTo(root.get("/events?type=Customer.signup").each("id"));
        needs("read:Account", reader.get("/events?type=Account.created"));
        needs("read:Customer.signup", office.as("read:Account").get("/events/signup-ada"));
    }

    @Test
    void aWriteOverHttpIsAMessageOfItsNoun() {
        var id = fresh("write");
        root.post("/db/Account", "{'status':'trial'}", "Idempotency-Key", id);
        assertThat(office.as("read:Account").get("/events/" + id).status()).isEqualTo(200);
        needs("read:Account", office.as("read:Usage", "write:Usage").get("/events/" + id));
        var run = root.get("/events/" + id).at("/runs/0/id");
        needs("read;", office.as("read:business:Kontor").get("/runs/" + run));
    }

    @Test
    @Timeout(600)
    void aStreamHasOnlyMessagesOfTheRoleAndEndsWithItsKey() {
        for (var path : List.of("/events/stream", "/events/stream?newest=500")) {
            var name = fresh("watcher");
            try (var stream = office.add(name, "read:Usage.track").lines(path)) {
                var data = stream.filter(line -> line.startsWith("data: {\"")).iterator();
                root.post("/events", Office.signup(fresh("c")), "Prefer", "wait=60");
                root.post("/events", USAGE.formatted("before"));
                assertThat(data.next()).contains("\"account\":\"before\"");
                root.post("/keys/" + name + "/revoke", "");
                root.post("/events", USAGE.formatted("after"));
                assertThat(data).isExhausted();
            }
        }
    }

    @Test
    void aBusinessHasItsOwnRulesRunsNounsAndVerbs() {
        var acme = office.as("acme");
        assertThat(acme.get("/rules").each("business")).containsOnly("Acme Analytics");
        assertThat(acme.get("/runs").each("rule")).isNotEmpty().allMatch(rule -> rule.startsWith("AcmeAnalytics."));
        assertThat(acme.get("/db").each("noun"))
                .containsOnly("Account", "Database", "SubscriptionAccount", "SubscriptionPeriod", "UsageRecord");
        var builtIn = root.get("/runs?rule=BuiltIn.Mail.send").at("/items/0/id");
        needs("read:business:Kontor", acme.get("/runs/" + builtIn));
        needs("read:business:Kontor", acme.get("/runs/states?rule=BuiltIn.Mail.send"));
        needs("operate:business:Kontor", acme.post("/runs/" + builtIn + "/retry", ""));

        var other = office.as("read:business:Kontor", "operate:business:Kontor");
        assertThat(other.get("/schedules").each("rule"))
                .containsExactlyInAnyOrder("BuiltIn.Reconciliation.checkouts", "BuiltIn.Reconciliation.payments");
        assertThat(other.get("/runs/states").json().at("/items/1").toString()).contains("\"sleeping\",\"count\":0");
        needs("read:business:Acme", other.get("/schedules/" + Office.SCHEDULE));
        needs("operate:business:Acme", other.post("/schedules/" + Office.SCHEDULE + "/pause", ""));

        assertThat(acme.get("/runs/causes").each("rule"))
                .isNotEmpty()
                .allMatch(rule -> rule.startsWith("AcmeAnalytics."));
        var foreign = "/jobs?operation=retry&state=blocked&rule=BuiltIn.Mail.send";
        needs("operate:business:Kontor", acme.post(foreign, ""));
        needs("operate", acme.post("/jobs?operation=retry&state=blocked", ""));
        var job = other.post(foreign, "").at("/id");
        assertThat(other.get("/jobs").each("id")).contains(job);
        assertThat(acme.get("/jobs").each("id")).doesNotContain(job);
        needs("read:business:Kontor", acme.get("/jobs/" + job + "/skipped"));
        needs("read:business:Kontor", acme.post("/jobs/" + job + "/stop", ""));

        var sender = office.as("write:business:Acme Analytics");
        assertThat(sender.post("/events", Office.signup(fresh("c"))).status()).isEqualTo(202);
        needs("write:API.called", sender.post("/events", "{'type':'API.called','data':{'account':'x'}}"));
    }

    @Test
    void aStepShowsItsDataOnlyToReadersOfItsNounOrVerb() {
        var steps = office.as("acme").get("/runs/" + signupRun()).json().path("steps");
        assertThat(steps.get(0).path("request").toString()).contains(ADA);
        assertThat(steps)
                .filteredOn(step -> step.path("target").asText().equals("Email.send"))
                .singleElement()
                .satisfies(step -> {
                    assertThat(step.path("hidden").asText()).isEqualTo("read:Email.send");
                    assertThat(step.toString()).doesNotContain(ADA);
                });
    }

    @Test
    void operatingShowsRunsWithoutTheirData() {
        var operator = office.as("operate");
        var run = operator.get("/runs/" + signupRun());
        assertThat(run.at("/state")).isEqualTo("completed");
        assertThat(run.json().path("steps")).isNotEmpty();
        assertThat(run.text()).doesNotContain(ADA);
        assertThat(operator.get("/runs?limit=1000").json().path("items"))
                .isNotEmpty()
                .allMatch(one ->
                        one.path("subject").isNull() && one.path("result").isNull());
    }

    @Test
    void oneForbiddenEventRefusesTheWholeBatch() {
        var id = fresh("batch");
        var event = "{'specversion':'1.0','source':'shop','id':'%s','type':'%s','data':{'account':'a'}}";
        var batch = "[" + event.formatted(id, "Usage.track") + "," + event.formatted("b", "Database.provision") + "]";
        needs(
                "write:Database.provision",
                office.as("clerk").post("/events", batch, "Content-Type", "application/cloudevents-batch+json"));
        assertThat(root.get("/events/" + id).status()).isEqualTo(404);
    }

    @Test
    void aReplayOfAnotherCallersMessageGetsNoResult() {
        var first = office.add(fresh("first"), "write:Invoice.create");
        var second = office.add(fresh("second"), "write:Invoice.create");
        var event =
                "{'specversion':'1.0','source':'shop','id':'%s','type':'Invoice.create','data':{'account':'a','amount':9}}"
                        .formatted(fresh("invoice"));
        var invoice = first.post("/events", event, "Prefer", "wait=60").at("/result/id");
        assertThat(invoice).isNotEmpty();
        assertThat(first.post("/events", event, "Prefer", "wait=60").at("/result/id"))
                .isEqualTo(invoice);
        var single = second.post("/events", event, "Prefer", "wait=60");
        var batch = second.post(
                "/events",
                "[" + event + "]",
                "Prefer",
                "wait=60",
                "Content-Type",
                "application/cloudevents-batch+json");
        assertThat(List.of(single.text(), batch.text()))
                .allSatisfy(
                        text -> assertThat(text).contains("\"duplicate\":true").doesNotContain("result"));
    }

    @Test
    void anIdempotencyKeyBelongsToItsCaller() {
        var key = fresh("order");
        for (var caller : List.of(office.as("clerk"), office.as("writer"))) {
            assertThat(caller.post("/events", USAGE.formatted("a"), "Idempotency-Key", key)
                            .at("/duplicate"))
                    .isEqualTo("false");
        }
        for (var source : List.of("/events/root", "/http/db/root", "/api/acme")) {
            var event = "{'type':'Usage.track','id':'1','source':'%s','data':{'account':'a'}}".formatted(source);
            needs("administer", office.as("clerk").post("/events", event));
        }
    }

    @Test
    void builtInWordsRaiseNoRole() {
        var writer = office.as("writer");
        needs("write:ApiKey", writer.post("/db/ApiKey", "{'account':'a','hash':'00'}"));
        needs("write:ApiKey", writer.post("/import/ApiKey", "{'rows':[]}"));
        var mail =
                "{'type':'Email.send','data':{'subject':'s','body':'b','audience':{'noun':'Account','where':{},'address':'email'}}}";
        needs("read:Account", office.as("write:Email.send", "read:Delivery").post("/events", mail));
    }

    @Test
    void descriptionsAndHintsNameOnlyWhatTheRoleMayUse() {
        var clerk = office.as("clerk");
        var document = clerk.get("/openapi.json");
        assertThat(document.text())
                .contains("Usage.track", "/db/Account")
                .doesNotContain("Invoice", "signup", "\"/keys", "\"/runs");
        var json = document.json();
        assertThat(json.at("/paths/~1db~1Account").has("post")).isFalse();
        assertThat(json.findValues("$ref"))
                .map(JsonNode::asText)
                .allMatch(ref -> json.at(ref.substring(1)).isObject());
        assertThat(clerk.get("/db/Invoise").text()).doesNotContain("Invoice");
        assertThat(clerk.mcp("tools/call", "{'name':'list_Invoise'}").toString())
                .doesNotContain("list_Invoice");
    }
}

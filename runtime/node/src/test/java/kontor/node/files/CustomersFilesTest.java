package kontor.node.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.node.change.Operator.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.node.TestNode;
import kontor.node.change.Sources;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a production node, a customer sees and destroys only their own. */
@Tag("slow")
final class CustomersFilesTest {
    private static final String KEY = "0123456789abcdef0123456789abcdef";
    private static final Sources PORTAL = Sources.of("portal", "Portal")
            .type("portal.Tenant", """
                    @Noun
                    public record Tenant(String id, @Personal String name, @Personal @Unique @Nullable String email,
                            @Personal @Nullable StoredFile paper, @AtLeast(0) @Decimals(2) @Nullable BigDecimal credit) {
                        @Verb public record Shown(@Subject String id, @Personal StoredFile paper) {}
                        @Verb public record Signup(@Subject String id, @Personal String name, @Personal String email) {}
                    }""")
            .type("portal.Deed", """
                    @Noun public record Deed(String id, Ref<Tenant> holder, @Personal(of = "holder") List<StoredFile> pages) {}""")
            .type("portal.Visit", """
                    @Noun public record Visit(String id, Ref<Tenant> guest, @Personal(of = "guest") String reason, @Personal(of = "guest") List<String> notes) {}""")
            .type("portal.Portal", """
                    public final class Portal implements Business {
                        final Rule signup = on($.Tenant.signup, one -> { db.create($.Tenant, new Tenant(one.id(), one.name(), one.email(), null, null)); });
                        final Rule welcome = on($.Tenant.created, one -> api.slack.send("desk", "Hello " + one.name().length()));
                        final Rule portal = on($.API.called, call -> {
                            var me = user.authenticate(call);
                            var file = StoredFile.withId(call.query().containsKey("end") ? "file_" + call.query().get("end") : call.query().getOrDefault("id", ""));
                            return kontor.sdk.builtin.API.Response.ok(switch (call.path().substring(1)) {
                                case "upload" -> Map.of("id", call.file().id(), "by", call.file().uploader(), "type", call.file().type());
                                case "attach" -> db.update($.Tenant, me, $.Tenant.paper.to(file)).id();
                                case "download" -> file;
                                case "read" -> file.text();
                                case "form" -> StoredFile.withId(java.net.URLDecoder.decode(new String(call.bytes()).substring(3), java.nio.charset.StandardCharsets.UTF_8)).text();
                                case "draft" -> StoredFile.withId(db.get($.Tenant, me).name());
                                case "link" -> file.link(days(1));
                                case "step" -> step("read", String.class, _ -> file.text());
                                case "mail" -> send($.Email.send, Mail.text("a@example.com", "A", "B").attach(file));
                                case "branch" -> all(List.of(1), String.class, _ -> file.text());
                                case "own" -> file.equals(db.get($.Tenant, me).paper()) ? file : null;
                                case "shared" -> file.checked();
                                case "overdraw" -> db.update($.Tenant, call.query().get("id"), $.Tenant.credit.plus(money("-1000"))).id();
                                case "throw" -> throw new IllegalStateException("the secret plan");
                                default -> throw refuse("we are closed");
                            });
                        }).retry(Retry.never());
                    }""");

    private static TestNode node;
    private static Visitor root;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        var conf = Files.writeString(
                folder.resolve("kontor.conf"),
                "kontor { shards = 4, environment = production, http.public-url = \"https://portal.example\" }");
        node = TestNode.start(
                folder.resolve("data"),
                Map.of("KONTOR_CONF", conf.toString(), "KONTOR_HTTP_KEYS", "root=" + KEY),
                PORTAL.jar(folder));
        root = new Visitor(node.url(), KEY);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String fresh() {
        return "t-" + UUID.randomUUID();
    }

    private static Visitor.Answer create(String id, String members) {
        return root.json("POST", "/db/Tenant", "{'id':'%s','name':'Ada'%s}".formatted(id, members));
    }

    private static Visitor customer(String id, String members) {
        assertThat(create(id, members).status()).isEqualTo(201);
        return new Visitor(
                node.url(),
                root.json("POST", "/verbs/API.generateKey", "{'account':'" + id + "'}")
                        .at("/result/key"));
    }

    private static String paper(String file) {
        return ",'paper':'" + file + "'";
    }

    private static void erase(String id) {
        assertThat(root.json("POST", "/db/Tenant/" + id + "/forget", "").status())
                .isEqualTo(204);
    }

    @Test
    void anIdInARequestGivesAnotherCustomerNothingAndItsUploaderEverything() {
        var name = fresh();
        var ada = customer(name, "");
        var eve = customer(fresh(), "");
        for (var upload : List.of(
                ada.post("/api/upload", "text/plain", "passport".getBytes(UTF_8)),
                ada.post("/api/upload", "image/png", Studio.photo(900, 1)))) {
            assertThat(upload.at("/by")).as(upload::toString).isEqualTo("api:" + name);
            assertThat(upload.at("/type")).isIn("text/plain", "image/jpeg");
            for (var use : List.of("download", "read", "link", "step", "mail", "branch", "attach")) {
                var path = "/api/" + use + "?id=" + upload.at("/id");
                assertThat(eve.get(path).refusal()).as(use).isEqualTo("403 KON-1813");
                assertThat(eve.get(path.replace("id=file_", "end=")).refusal())
                        .as(use)
                        .isEqualTo("403 KON-1813");
                assertThat(ada.get(path).status()).as(use).isEqualTo(200);
            }
            var form = ("id=" + upload.at("/id").replace("_", "%5F")).getBytes(UTF_8);
            assertThat(eve.post("/api/form", "application/x-www-form-urlencoded", form)
                            .refusal())
                    .isEqualTo("403 KON-1813");
        }
    }

    @Test
    void aFileOfTheStaffIsUsableThroughItsEntityOrOnceTheRuleHasCheckedIt() {
        var file = root.upload("terms");
        var ada = customer(fresh(), paper(file));

        assertThat(ada.get("/api/download?id=" + file).refusal()).isEqualTo("403 KON-1813");
        assertThat(ada.get("/api/attach?id=" + file).status()).isEqualTo(200);
        assertThat(ada.get("/api/own?id=" + file).bytes()).asString(UTF_8).isEqualTo("terms");
        assertThat(ada.get("/api/shared?id=" + file).bytes()).asString(UTF_8).isEqualTo("terms");
    }

    @Test
    void anIdThatWasStoredAsTextGivesOnlyAFileThatIsNobodys() {
        var file = root.upload("terms");
        var name = fresh();
        var eve = customer(name, "");
        root.json("PATCH", "/db/Tenant/" + name, "{'name':'" + file + "'}");
        assertThat(eve.get("/api/draft").bytes()).asString(UTF_8).isEqualTo("terms");

        customer(fresh(), paper(file));

        assertThat(eve.get("/api/draft").refusal()).isEqualTo("403 KON-1813");
    }

    @Test
    void anErrorHasItsCodeAndNoDetailExceptTheTextOfARefusal() {
        var other = fresh();
        create(other, ",'credit':731.25");
        var eve = customer(fresh(), "");

        assertThat(Stream.of("overdraw?id=" + other, "overdraw?id=nobody", "throw", "closed")
                        .map(path -> eve.get("/api/" + path))
                        .map(answer -> answer.refusal() + " " + answer.at("/detail")))
                .containsExactly(
                        "422 KON-2422 Does not fit",
                        "404 KON-2404 Not found",
                        "500 KON-5001 Internal error",
                        "422 KON-2500 we are closed");
    }

    @Test
    void aSecondPersonCannotTakeAPersonalFileAndTheirErasureLeavesIt() {
        var file = root.upload("lease");
        var ada = fresh();
        var eve = fresh();
        create(ada, paper(file));
        create(eve, "");
        var deed = "/db/Deed/"
                + root.json("POST", "/db/Deed", "{'holder':'%s','pages':['%s']}".formatted(ada, file))
                        .at("/id");

        assertThat(Stream.of(
                        create(fresh(), paper(file)),
                        root.json("PATCH", "/db/Tenant/" + eve, "{'paper':'" + file + "'}"),
                        root.json("POST", "/db/Deed", "{'holder':'%s','pages':['%s']}".formatted(eve, file)),
                        root.json("PATCH", deed, "{'holder':'" + eve + "'}")))
                .extracting(Visitor.Answer::refusal)
                .containsOnly("409 KON-1814");
        assertThat(root.json(
                                "POST",
                                "/events",
                                "{'type':'Tenant.shown','data':{'id':'%s','paper':'%s'}}".formatted(eve, file))
                        .status())
                .isEqualTo(202);
        erase(eve);
        assertThat(root.get("/files/" + file).status()).isEqualTo(200);
        erase(ada);
        assertThat(root.get("/files/" + file).status()).isEqualTo(410);
    }

    @Test
    void ofPersonsWhoTakeAFileAtOnceOneGetsItAndARefusedWriteKeepsNoClaim() {
        var file = root.upload("lease");
        var taken = fresh();
        create(taken, "");
        assertThat(create(taken, paper(file)).refusal()).isEqualTo("409 KON-2409");

        var statuses = Stream.generate(CustomersFilesTest::fresh)
                .limit(8)
                .map(id -> CompletableFuture.supplyAsync(
                        () -> create(id, paper(file)).status(), Thread::startVirtualThread))
                .toList();

        assertThat(statuses.stream().map(CompletableFuture::join))
                .containsOnly(201, 409)
                .containsOnlyOnce(201);
    }

    private static String signUp(String id, String name, String email) {
        var sent = root.json(
                "POST",
                "/events",
                "{'type':'Tenant.signup','data':{'id':'%s','name':'%s','email':'%s'}}".formatted(id, name, email));
        await(() -> root.get("/runs/" + sent.at("/runs/0/id")).at("/state"), List.of("completed", "refused")::contains);
        return "/events/" + sent.at("/id");
    }

    @Test
    void aSignupThatWasRefusedForAPersonsAddressIsErasedWithThemUnlessItsIdBecameAPerson() {
        var zoe = fresh();
        var bob = fresh();
        signUp(zoe, "Zoe", "zoe@example.com");
        var twin = fresh();
        var again = signUp(twin, "Zoe", "ZOE@example.com");
        signUp(bob, "Bob", "zoe@example.com");
        signUp(bob, "Bob", "bob@example.com");
        assertThat(root.get(again).at("/data/name")).isEqualTo("Zoe");

        erase(zoe);

        assertThat(root.get(again).bytes()).asString(UTF_8).doesNotContainIgnoringCase("zoe");
        assertThat(root.get("/db/Tenant/" + bob).at("/state/name")).isEqualTo("Bob");

        // The refused id was never a person, so it can still become one, and be erased as one.
        var later = signUp(twin, "Tina", "zoe@example.com");
        assertThat(root.get("/db/Tenant/" + twin).at("/state/name")).isEqualTo("Tina");
        erase(twin);
        assertThat(root.get(later).bytes()).asString(UTF_8).doesNotContain("Tina");
        assertThat(root.json("PATCH", "/db/Tenant/" + twin, "{'name':'Tina'}").toString())
                .contains("KON-3607");
    }

    @Test
    void theExportedRowOfAnErasedPersonIsImportedWithoutRulesAndNeverOverALivingOne() {
        var erased = fresh();
        var living = fresh();
        create(living, "");
        var row = "{'id':'%s','name':null,'email':null,'paper':null,'credit':7}";
        var rows = Stream.of(
                row.formatted(erased),
                row.formatted(erased),
                row.formatted(living),
                "{'id':'x','name':null,'email':'x@example.com','paper':null}");

        var outcomes = Json.parse(root.json("POST", "/import/Tenant", "{'rows':" + rows.toList() + "}")
                .bytes());

        assertThat(outcomes.findValuesAsText("outcome")).containsExactly("created", "unchanged", "refused", "refused");
        assertThat(outcomes.at("/items/0/erased").asBoolean()).isTrue();
        assertThat(root.get("/db/Tenant/" + erased).at("/state/credit")).isEqualTo("7");
        assertThat(root.get("/db/Tenant/" + erased + "/history").at("/items/0/cause/event"))
                .contains("/no-rules/");
    }

    @Test
    void anEmptyRowIsTakenAsErasedOnlyIfItsPersonIs() {
        var erased = fresh();
        var living = fresh();
        create(erased, "");
        create(living, "");
        erase(erased);
        var rows = Stream.of(erased, living)
                .map(id -> "{'id':'%1$s','guest':'%1$s','reason':null,'notes':[]}".formatted(id));

        var outcomes = Json.parse(root.json("POST", "/import/Visit", "{'rows':" + rows.toList() + "}")
                .bytes());

        assertThat(outcomes.findValuesAsText("outcome")).as(outcomes::toString).containsExactly("created", "refused");
    }

    @Test
    void anAmountWithTooManyDecimalPlacesIsRefusedHoweverItIsWritten() {
        var ada = fresh();

        assertThat(create(ada, ",'credit':0.001").toString()).contains("KON-1422", "at most 2 decimal places");
        assertThat(create(ada, ",'credit':12.500").status()).isEqualTo(201);
        assertThat(root.json("PATCH", "/db/Tenant/" + ada, "{'credit':{'$inc':0.001}}")
                        .toString())
                .contains("at most 2 decimal places");
    }
}

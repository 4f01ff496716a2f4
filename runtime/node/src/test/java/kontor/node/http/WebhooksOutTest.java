package kontor.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.examples.saas.AcmeAnalytics;
import kontor.node.TestNode;
import kontor.node.http.Client.Answer;
import kontor.node.webhook.Partner;
import kontor.node.webhook.Partner.Request;
import kontor.seeds.TakesMinutes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class WebhooksOutTest {
    private static TestNode running;
    private static Client node;

    private final Partner partner = new Partner();

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        var conf = Files.writeString(folder.resolve("kontor.conf"), Partner.ALLOWED);
        running = TestNode.start(null, Map.of("KONTOR_CONF", conf.toString()), AcmeAnalytics.class);
        node = new Client(running.url());
    }

    @AfterAll
    static void stop() {
        running.close();
    }

    @AfterEach
    void unsubscribe() {
        for (var one : node.get("/subscriptions").json().path("items")) {
            assertThat(node.delete("/subscriptions/" + one.path("id").asText()).status())
                    .isEqualTo(204);
        }
        partner.close();
    }

    private Answer subscribe(String event, String... headers) {
        var made = node.post(
                "/subscriptions", "{\"url\":\"%s\",\"events\":[\"%s\"]}".formatted(partner.url(), event), headers);
        assertThat(made.status()).as(made.text()).isEqualTo(201);
        return made;
    }

    private static String account() {
        return node.account("\"status\":\"trial\",\"credits\":0");
    }

    private static void credit(String account) {
        assertThat(node.patch("/db/Account/" + account, "{\"credits\":{\"$inc\":1}}")
                        .status())
                .isEqualTo(200);
    }

    private static List<Integer> credits(List<Request> requests, String account) {
        return requests.stream()
                .filter(request -> request.json().path("subject").asText().equals(account))
                .map(request -> request.json().at("/data/credits").asInt())
                .toList();
    }

    private static Answer awaitField(String path, String pointer, String wanted) {
        var answer =
                Client.eventually(() -> node.get(path), one -> one.at(pointer).equals(wanted));
        assertThat(answer.at(pointer)).as(answer.text()).isEqualTo(wanted);
        return answer;
    }

    @Test
    @TakesMinutes
    void theLastSubscriptionThatFitsCanBeRetriedAndAnotherIsRefused() {
        try (var full = TestNode.start()) {
            var client = new Client(full.url());
            var body = "{\"url\":\"https://partner.example/\",\"events\":[\"Customer.signup\"]}";
            IntStream.range(1, 1_000).parallel().forEach(_ -> client.post("/subscriptions", body));
            var last = client.post("/subscriptions", body, "Idempotency-Key: last");

            assertThat(last.status()).as(last.text()).isEqualTo(201);
            assertThat(client.post("/subscriptions", body, "Idempotency-Key: last")
                            .text())
                    .isEqualTo(last.text());
            assertThat(client.post("/subscriptions", body).at("/code")).isEqualTo("KON-1611");
        }
    }

    @Test
    void aPartnerGetsItsEventsSignedAndTheSecretIsShownNowhereElse() {
        var made = subscribe("Customer.signup", "Idempotency-Key: first");
        assertThat(subscribe("Customer.signup", "Idempotency-Key: first").text())
                .isEqualTo(made.text());
        var email = node.signedUp();
        var request = partner.awaitTaken(1).getFirst();
        assertThat(request.isSignedWith(made.at("/secret"))).isTrue();
        assertThat(request.json().path("type").asText()).isEqualTo("Customer.signup");
        assertThat(request.json().at("/data/email").asText()).isEqualTo(email);
        awaitField(made.header("location"), "/waiting", "0");
        assertThat(partner.taken()).hasSize(1);
        var run = node.get("/runs?rule=BuiltIn.Webhooks.manage").at("/items/0/id");
        var history = "/db/WebhookSubscription/" + made.at("/id") + "/history";
        for (var path : List.of("/subscriptions", history, "/events?limit=1000", "/runs/" + run)) {
            assertThat(node.get(path).text()).as(path).contains(made.at("/id")).doesNotContain("whsec_");
        }
    }

    @Test
    void eventsCostNothingWithoutASubscriptionToThem() {
        var account = account();
        var made = subscribe("Account.updated");
        credit(account);
        partner.awaitTaken(1);
        node.delete(made.header("location"));
        credit(account);
        node.signedUp();
        assertThat(node.get("/events/" + Client.encoded("Account.updated/" + account + "/3"))
                        .status())
                .isEqualTo(404);
        assertThat(node.get("/runs?rule=BuiltIn.Webhooks.forward").at("/items/0/event"))
                .isEqualTo("Account.updated/" + account + "/2");
    }

    @Test
    void aSubjectWaitsBehindItsFailingEventAndArrivesInOrder() {
        var account = account();
        var path = subscribe("Account.updated").header("location");
        partner.answers(request -> request.json().at("/data/credits").asInt() == 2 ? 503 : 200);
        IntStream.range(0, 6).forEach(_ -> credit(account));
        awaitField(path, "/retrying", "1");
        awaitField(path, "/waiting", "5");
        assertThat(credits(partner.taken(), account)).containsExactly(1);
        partner.answers(_ -> 200);
        assertThat(credits(partner.awaitTaken(6), account)).containsExactly(1, 2, 3, 4, 5, 6);
        assertThat(partner.taken().get(1).id())
                .isEqualTo(partner.refused().getFirst().id());
    }

    @Test
    void aPausedSubscriptionCollectsItsEventsAndAReplaySendsThoseSinceATime() {
        var account = account();
        var path = subscribe("Account.updated").header("location");
        credit(account);
        partner.awaitTaken(1);
        assertThat(node.post(path + "/pause", "").at("/state")).isEqualTo("paused");
        credit(account);
        credit(account);
        awaitField(path, "/waiting", "2");
        assertThat(partner.taken()).hasSize(1);
        node.post(path + "/resume", "");
        var first = partner.awaitTaken(3);
        var since = first.get(1).json().path("timestamp").asText();
        assertThat(node.post(path + "/replay", "{\"since\":\"" + since + "\"}").status())
                .isEqualTo(202);
        var all = partner.awaitTaken(5);
        assertThat(credits(all, account)).containsExactly(1, 2, 3, 2, 3);
        assertThat(all.get(3).id()).isEqualTo(first.get(1).id());
        awaitField(path, "/replaying", "false");
    }

    @Test
    void theOldSecretSignsTooUntilTheOverlapEnds() {
        var made = subscribe("Account.*");
        var second = node.post(made.header("location") + "/rotate", "").at("/secret");
        account();
        var during = partner.awaitTaken(1).getFirst();
        assertThat(List.of(made.at("/secret"), second)).doesNotHaveDuplicates().allMatch(during::isSignedWith);
        var third = node.post(made.header("location") + "/rotate", "{\"overlap\":\"PT0S\"}")
                .at("/secret");
        account();
        var after = partner.awaitTaken(2).getLast();
        assertThat(List.of(made.at("/secret"), second, third))
                .filteredOn(after::isSignedWith)
                .containsExactly(third);
    }

    @Test
    void everythingMeansTheBusinesssOwnEventsAndNoMails() {
        var path = subscribe("*").header("location");
        node.signedUp();
        partner.awaitTaken(2);
        awaitField(path, "/waiting", "0");
        assertThat(partner.taken())
                .extracting(request -> request.json().path("type").asText())
                .contains("Customer.signup", "Account.created")
                .noneMatch(type -> type.startsWith("Delivery") || type.startsWith("Webhook"));
    }

    @Test
    void mistakesAreRefusedWithTheirPlaceAndNobodyGoesPastTheRoutes() {
        var path = subscribe("Account.deleted").header("location");
        var row = path.replace("/subscriptions", "/db/WebhookSubscription");
        var answers = List.of(
                node.patch(path, "{\"events\":[\"Account.created\",\"Acount.updated\"]}"),
                node.patch(path, "{\"events\":[\"WebhookDelivery.*\"]}"),
                node.patch(path, "{\"events\":[\"Email.send\"]}"),
                node.patch(path, "{\"url\":\"partner\"}"),
                node.post(path + "/replay", "{\"since\":\"yesterday\"}"),
                node.post("/subscriptions/none/pause", ""),
                node.patch(row, "{\"url\":\"partner\"}"),
                node.post("/events", "{\"type\":\"WebhookSubscription.manage\",\"data\":{}}"));
        assertThat(answers)
                .extracting(answer ->
                        (answer.status() + " " + answer.at("/code") + " " + answer.at("/errors/0/pointer")).strip())
                .containsExactly(
                        "422 KON-1610 /events/1",
                        "422 KON-1610 /events/0",
                        "422 KON-1610 /events/0",
                        "422 KON-4501 /url",
                        "422 KON-1422 /since",
                        "404 KON-2404",
                        "422 KON-1612",
                        "422 KON-1424 /type");
        assertThat(answers.getFirst().at("/detail")).contains("Account.updated");
    }
}

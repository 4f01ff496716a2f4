package kontor.node.http;

import static kontor.node.http.Client.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.node.Patience;
import kontor.node.TestNode;
import kontor.node.http.Client.Answer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A person without an account decides a task by the link in its mail. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class TaskLinksTest {
    private static final String KEY = "k".repeat(32);
    private static final String ADMIN = "Authorization: Bearer " + KEY;
    private static final Pattern LINK = Pattern.compile("https://kontor\\.example(/decide/([^/]+)/(\\S+))");
    private static final GreenMail SMTP =
            new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP).dynamicPort());

    @TempDir
    static Path folder;

    private static TestNode running;
    private static Client node;

    private record Letter(String text, String path, String task, String signature) {}

    @BeforeAll
    static void start() throws IOException {
        SMTP.start();
        restart("");
    }

    private static void restart(String keys) throws IOException {
        if (running != null) {
            running.close();
        }
        running = Storefront.start(
                folder,
                "public-url = \"https://kontor.example/\"\n" + keys,
                Map.of(
                        "KONTOR_HTTP_KEYS", "ops=" + KEY,
                        "KONTOR_SMTP_HOST", "127.0.0.1",
                        "KONTOR_SMTP_PORT", Integer.toString(SMTP.getSmtp().getPort()),
                        "KONTOR_SMTP_SECURITY", "none",
                        "KONTOR_MAIL_FROM", "shop@kontor.example"));
        node = new Client(running.url());
    }

    @AfterAll
    static void stop() {
        running.close();
        SMTP.stop();
    }

    private static Letter ask(String address, String kind) throws Exception {
        int before = SMTP.getReceivedMessages().length;
        node.post("/events", Storefront.asking(address, kind), ADMIN);
        assertThat(SMTP.waitForIncomingEmail(Patience.USUAL.toMillis(), before + 1))
                .isTrue();
        var text = SMTP.getReceivedMessagesForDomain(address)[0].getContent().toString();
        var link = LINK.matcher(text);
        assertThat(link.find()).as(text).isTrue();
        return new Letter(text, link.group(1), link.group(2), link.group(3));
    }

    private static Answer answer(String path, String form) {
        return node.post(path, form, "Content-Type: application/x-www-form-urlencoded", "Origin: null");
    }

    private static Answer task(Letter letter) {
        return node.get("/db/Task/" + letter.task(), ADMIN);
    }

    @Test
    void openingTheLinkDecidesNothingAndItsFormDecidesOnceInTheAssigneesName() throws Exception {
        var letter = ask("ada@example.com", "usual");
        var page = node.get(letter.path() + "?outcome=accepted&utm_source=mail");

        assertThat(letter.text())
                .contains(Storefront.TITLE, "accepted or declined")
                .doesNotContain("POST", "/db/");
        assertThat(page.text()).contains("&lt;b&gt;your", "CHF 12’480.00").doesNotContain("<script>");
        assertThat(page.header("cache-control")).isEqualTo("no-store");
        assertThat(Stream.of("", "outcome=perhaps", "outcome=expired")
                        .map(form -> answer(letter.path(), form).status()))
                .containsOnly(422);
        assertThat(task(letter).at("/state/state")).isEqualTo("open");

        assertThat(answer(letter.path(), "reason=Zu+teuer%2C+M%C3%BCller&outcome=declined")
                        .status())
                .isEqualTo(200);
        assertThat(answer(letter.path(), "outcome=accepted").status()).isEqualTo(409);
        assertThat(node.get(letter.path()).text()).contains("Already answered", "declined");
        assertThat(task(letter).at("/state/reason")).isEqualTo("Zu teuer, Müller");
        assertThat(node.get("/db/Task/" + letter.task() + "/history", ADMIN).text())
                .contains("\"by\":\"link:ada@example.com\"");
    }

    @Test
    void ofManyAnswersAtOnceOneCounts() throws Exception {
        var letter = ask("bob@example.com", "usual");
        var answers = Stream.of("accepted", "declined", "accepted", "declined")
                .map(outcome -> CompletableFuture.supplyAsync(
                        () -> answer(letter.path(), "outcome=" + outcome), Thread::startVirtualThread))
                .toList();

        assertThat(answers.stream().map(answer -> answer.join().status()))
                .containsExactlyInAnyOrder(200, 409, 409, 409);
    }

    @Test
    void aLinkIsForOneTaskAndAssigneeAndIsStoredNowhere() throws Exception {
        var eve = ask("eve@example.com", "usual");
        var kim = ask("kim@example.com", "usual");
        var wrong = List.of(
                eve.path().replace(eve.task(), kim.task()),
                eve.path().replace(eve.signature(), "9" + eve.signature()),
                eve.path().replace(eve.signature(), "signed-when-sent"),
                eve.path().substring(0, eve.path().length() - 1));

        assertThat(wrong)
                .allSatisfy(path ->
                        assertThat(answer(path, "outcome=accepted").status()).isEqualTo(404));
        assertThat(node.get("/db/Delivery", ADMIN).text()).contains(eve.task()).doesNotContain(eve.signature());
        node.patch("/db/Task/" + kim.task(), "{\"assignee\":\"max@example.com\"}", ADMIN);
        assertThat(node.get(kim.path()).status()).isEqualTo(404);
    }

    @Test
    void aSignatureIsNeverPutIntoALinkToAnotherServer() throws Exception {
        var unsigned = "/decide/" + ask("zoe@example.com", "usual").task() + "/signed-when-sent";
        int before = SMTP.getReceivedMessages().length;
        node.post(
                "/verbs/Email.send",
                "{\"to\":\"zoe@example.com\",\"subject\":\"Again\",\"body\":\"(https://other.example%s) www.other.example/https://kontor.example%1$s\"}"
                        .formatted(unsigned),
                ADMIN);
        assertThat(SMTP.waitForIncomingEmail(Patience.USUAL.toMillis(), before + 1))
                .isTrue();

        assertThat(SMTP.getReceivedMessagesForDomain("zoe@example.com")[1]
                        .getContent()
                        .toString()
                        .strip())
                .matches("\\(https://kontor.example/decide/\\w+/[0-9a-f-]+\\) www.other.example/\\S+/signed-when-sent");
    }

    @Test
    void aLinkEndsWithTheDeadlineOfItsTask() throws Exception {
        var letter = ask("lea@example.com", "urgent");
        eventually(() -> task(letter), task -> task.at("/state/state").equals("expired"));

        assertThat(letter.text()).contains("Please answer by");
        assertThat(node.get(letter.path()).status()).isEqualTo(410);
        assertThat(answer(letter.path(), "outcome=accepted").status()).isEqualTo(410);
    }

    @Test
    void aLinkOutlivesARestartButNotItsLifetime() throws Exception {
        var letter = ask("tom@example.com", "usual");

        restart("task-links = 1 ms");
        assertThat(answer(letter.path(), "outcome=accepted").status()).isEqualTo(410);
        restart("");
        assertThat(answer(letter.path(), "outcome=accepted").status()).isEqualTo(200);
    }

    @Test
    void aBusinessCanWriteTheMailItself(@TempDir Path templates) throws Exception {
        Files.writeString(templates.resolve("kontor-task.txt"), "Subject: Frage\n\nBitte entscheiden Sie: {{ link }}");
        restart("}\nkontor {\ntemplates = \"" + templates + "\"");
        try {
            var letter = ask("uta@example.com", "usual");

            assertThat(letter.text()).startsWith("Bitte entscheiden Sie");
            assertThat(node.get(letter.path()).status()).isEqualTo(200);
        } finally {
            restart("");
        }
    }
}

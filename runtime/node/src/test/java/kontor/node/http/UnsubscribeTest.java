package kontor.node.http;

import static kontor.sdk.Do.*;
import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import kontor.node.Patience;
import kontor.node.TestNode;
import kontor.sdk.Audience;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Email.Mail;
import kontor.sdk.builtin.Usage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The unsubscribe links of a node in production. */
@Tag("slow")
class UnsubscribeTest {
    private static final String KEY = "k".repeat(32);
    private static final String ADMIN = "Authorization: Bearer " + KEY;

    private final GreenMail smtp =
            new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP).dynamicPort());

    @TempDir
    Path folder;

    /** Its one reader is a row of {@code Usage}, with an id that does not fit into a path. */
    public static final class Lists implements Business {
        final Rule mail = on($.Analytics.track.accepted(), list -> {
            db.upsert($.Usage, new Usage("a/ü: +?", "ada@example.com", "/", now(), 1));
            var readers = Audience.of($.Usage, $.Usage.account, $.Usage.account.is("ada@example.com"));
            send($.Email.send, Mail.text(readers, "News", "A text").unsubscribeFrom(list.event()));
        });

        final Rule leave = on(
                        $.Email.unsubscribed, reader -> db.update($.Usage, reader.id(), $.Usage.account.to("gone")))
                .when(reader -> reader.list().equals("news"));
    }

    @AfterEach
    void stop() {
        smtp.stop();
    }

    @Test
    void onlyAPostToTheLinkInTheMailUnsubscribes() throws Exception {
        try (var running = start("https://kontor.example")) {
            var node = new Client(running.url());
            var mail = mail(node, "news");
            var path = path(mail);
            var stored = node.get("/db/Delivery", ADMIN).at("/items/0/state/unsubscribe");
            var unhandled = path(mail(node, "other"));

            assertThat(mail.getContent().toString()).contains("A text", "https://kontor.example" + path);
            assertThat(node.get(path + "?utm_source=mail").text()).contains("<form method=\"post\"");
            assertThat(click(node, URI.create(stored).getPath())).isEqualTo(404);
            assertThat(click(
                            node, path.substring(0, path.length() - 32) + unhandled.substring(unhandled.length() - 32)))
                    .isEqualTo(404);
            assertThat(click(node, unhandled)).isEqualTo(501);
            assertThat(node.get("/db/Usage", ADMIN).text()).doesNotContain("gone");

            assertThat(click(node, path)).isEqualTo(200);
            assertThat(click(node, path)).isEqualTo(200);
            assertThat(node.get("/db/Usage", ADMIN).text()).contains("gone");
        }
    }

    @Test
    void withoutAPublicUrlTheMailIsSentWithoutALink() throws Exception {
        try (var running = start("")) {
            var mail = mail(new Client(running.url()), "news");

            assertThat(mail.getHeader("List-Unsubscribe")).isNull();
            assertThat(mail.getContent().toString().strip()).isEqualTo("A text");
        }
    }

    private TestNode start(String publicUrl) throws IOException {
        smtp.start();
        return TestNode.start(
                folder,
                Map.of(
                        "KONTOR_ENV", "production",
                        "KONTOR_PUBLIC_URL", publicUrl,
                        "KONTOR_HTTP_KEYS", "ops=" + KEY,
                        "KONTOR_SMTP_HOST", "127.0.0.1",
                        "KONTOR_SMTP_PORT", Integer.toString(smtp.getSmtp().getPort()),
                        "KONTOR_SMTP_SECURITY", "none",
                        "KONTOR_MAIL_FROM", "news@kontor.example"),
                Lists.class);
    }

    private MimeMessage mail(Client node, String list) {
        int before = smtp.getReceivedMessages().length;
        node.post("/events", "{\"type\":\"Analytics.track\",\"data\":{\"event\":\"" + list + "\"}}", ADMIN);
        assertThat(smtp.waitForIncomingEmail(Patience.USUAL.toMillis(), before + 1))
                .isTrue();
        return smtp.getReceivedMessages()[before];
    }

    private static String path(MimeMessage mail) throws Exception {
        return URI.create(mail.getHeader("List-Unsubscribe")[0].replaceAll("[<>]", ""))
                .getPath();
    }

    private static int click(Client node, String path) {
        return node.post(
                        path,
                        "List-Unsubscribe=One-Click",
                        "Content-Type: application/x-www-form-urlencoded",
                        "Origin: null")
                .status();
    }
}

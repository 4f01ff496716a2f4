package kontor.connectors;

import static kontor.connectors.ScriptedSmtp.HANG_UP;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import kontor.connectors.MailSettings.Security;
import kontor.kernel.builtin.Handed;
import kontor.kernel.builtin.Handed.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.port.Meters.Called;
import kontor.sdk.builtin.Delivery;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** The commands that a mail server receives, and the outcome of a mail for each of its replies. */
@Tag("when-connectors-changes")
class MailServerTest {
    private static final String SENDER = "Acme <hello@acme.example>";

    private static MailServer at(int port, String from) {
        return at(port, from, Duration.ofMinutes(3));
    }

    private static MailServer at(int port, String from, Duration timeout) {
        return new MailServer(new MailSettings("127.0.0.1", port, Security.NONE, null, null, from, timeout, 1));
    }

    private static Delivery to(String to, @Nullable String unsubscribe) {
        return new Delivery(
                "d1", "email", to, null, "Hello", "Text", null, Delivery.State.QUEUED, 0, null, null, unsubscribe);
    }

    private static Handed deliver(ScriptedSmtp smtp, String from, String to) throws InterruptedException {
        return at(smtp.port(), from).deliver(to(to, null));
    }

    private static String withUtf8(String line) {
        return line.startsWith("EHLO") ? "250-scripted\r\n250 SMTPUTF8" : ScriptedSmtp.replyTo(line);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            Müller GmbH <hallo@acme.example>   ~ From: =?UTF-8?Q?M=C3=BCller_GmbH?= <hallo@acme.example>
            Müller, Jürgen <hallo@acme.example> ~ From: =?UTF-8?Q?M=C3=BCller=2C_J=C3=BCrgen?= <hallo@acme.example>
            "Acme, Inc." <hello@acme.example>  ~ From: "Acme, Inc." <hello@acme.example>
            hallo@müller.example               ~ From: hallo@xn--mller-kva.example
            """)
    void theSendersNameIsEncoded(String from, String header) throws Exception {
        try (var smtp = new ScriptedSmtp(ScriptedSmtp::replyTo)) {
            assertThat(deliver(smtp, from, "ada@example.com")).isEqualTo(Handed.sent());

            assertThat(smtp.heard()).contains(header).allMatch(Domains::isAscii);
        }
    }

    @Test
    void aRecipientsNameAndDomainAreEncoded() throws Exception {
        try (var smtp = new ScriptedSmtp(ScriptedSmtp::replyTo)) {
            assertThat(deliver(smtp, SENDER, "Jürgen <j@müller.example>, bob@example.com"))
                    .isEqualTo(Handed.sent());

            assertThat(smtp.heard())
                    .contains(
                            "RCPT TO:<j@xn--mller-kva.example>",
                            "RCPT TO:<bob@example.com>",
                            "To: =?UTF-8?Q?J=C3=BCrgen?= <j@xn--mller-kva.example>, bob@example.com")
                    .allMatch(Domains::isAscii);
        }
    }

    @Test
    void anAddressOutsideAsciiIsReachedWhereTheServerOffersIt() throws Exception {
        try (var smtp = new ScriptedSmtp(MailServerTest::withUtf8)) {
            assertThat(deliver(smtp, SENDER, "Šimon <šimon@x.cz>")).isEqualTo(Handed.sent());

            assertThat(smtp.heard())
                    .contains("MAIL FROM:<hello@acme.example> SMTPUTF8", "RCPT TO:<šimon@x.cz>")
                    .contains("To: \"Šimon\" <šimon@x.cz>");
        }
    }

    @Test
    void anAddressInAsciiAsksForNoExtension() throws Exception {
        try (var smtp = new ScriptedSmtp(MailServerTest::withUtf8)) {
            deliver(smtp, SENDER, "Šimon <simon@x.cz>");

            assertThat(smtp.heard()).contains("MAIL FROM:<hello@acme.example>");
        }
    }

    @Test
    void anAddressOutsideAsciiIsRefusedWithoutSmtpUtf8() throws Exception {
        try (var smtp = new ScriptedSmtp(ScriptedSmtp::replyTo)) {
            var handed = deliver(smtp, SENDER, "šimon@x.cz");

            assertThat(handed.outcome()).isEqualTo(Outcome.REFUSED);
            assertThat(handed.detail()).startsWith("KON-4011").contains("šimon@x.cz", "SMTPUTF8");
            assertThat(smtp.heard()).noneMatch(line -> line.startsWith("MAIL") || line.startsWith("RCPT"));
        }
    }

    @Test
    void noRecipientGetsAMailIfOneIsRefused() throws Exception {
        try (var smtp = new ScriptedSmtp(
                line -> line.contains("<bob@") ? "450 4.2.0 greylisted" : ScriptedSmtp.replyTo(line))) {
            assertThat(deliver(smtp, SENDER, "ada@example.com, bob@example.com"))
                    .isEqualTo(Handed.later("450 4.2.0 greylisted"));

            assertThat(smtp.heard()).doesNotContain("DATA");
        }
    }

    @Test
    void theLogOfAnOutageDoesNotRepeatWhatTheServerSaidAboutAMail() throws Exception {
        var logged = new ListAppender<ILoggingEvent>();
        logged.start();
        var log = (Logger) LoggerFactory.getLogger(Outage.class);
        log.addAppender(logged);
        try (var smtp = new ScriptedSmtp(
                line -> line.equals(".") ? "530 sign in to write to ada@example.com" : ScriptedSmtp.replyTo(line))) {
            var handed = new MailServer(new MailSettings(
                            "127.0.0.1", smtp.port(), Security.NONE, null, null, SENDER, Duration.ofMinutes(1), 1))
                    .deliver(to("ada@example.com", null));

            assertThat(handed.detail()).contains("ada@example.com");
            assertThat(logged.list.toString())
                    .contains("the server answered 530")
                    .doesNotContain("ada@");
        } finally {
            log.detachAppender(logged);
        }
    }

    @Test
    void anAcceptedMailIsSentWhateverHappensToTheConnectionThen() throws Exception {
        try (var smtp =
                new ScriptedSmtp(line -> line.equals(".") ? "250 taken" + HANG_UP : ScriptedSmtp.replyTo(line))) {
            assertThat(deliver(smtp, SENDER, "ada@example.com")).isEqualTo(Handed.sent());
        }
    }

    @Test
    void anAcceptedMailIsSentThoughTheServerSaysNothingMore() throws Exception {
        try (var smtp = new ScriptedSmtp(line -> line.equals("QUIT") ? "" : ScriptedSmtp.replyTo(line))) {
            assertThat(deliver(smtp, SENDER, "ada@example.com")).isEqualTo(Handed.sent());
        }
    }

    @Test
    void aServerMayLookAtAMailForLongerThanItsOtherAnswersTake() throws Exception {
        // A slow machine may miss a short timeout at any line. A client that applied it to the mail's acceptance would
        // miss every one.
        var timeout = Duration.ofMillis(300);
        var handed = deliverToSlowServer(timeout);
        while (!handed.equals(Handed.sent()) && timeout.toSeconds() < 15) {
            timeout = timeout.multipliedBy(4);
            handed = deliverToSlowServer(timeout);
        }
        assertThat(handed).isEqualTo(Handed.sent());
    }

    private static Handed deliverToSlowServer(Duration timeout) throws Exception {
        try (var smtp = new ScriptedSmtp(line -> {
            if (line.equals(".")) {
                LockSupport.parkNanos(timeout.multipliedBy(2).toNanos());
            }
            return ScriptedSmtp.replyTo(line);
        })) {
            return at(smtp.port(), SENDER, timeout).deliver(to("ada@example.com", null));
        }
    }

    @Test
    void aRefusalStaysPermanentThoughTheServerHangsUp() throws Exception {
        try (var smtp =
                new ScriptedSmtp(line -> line.equals(".") ? "554 5.7.1 spam" + HANG_UP : ScriptedSmtp.replyTo(line))) {
            assertThat(deliver(smtp, SENDER, "ada@example.com")).isEqualTo(Handed.refused("554 5.7.1 spam"));
        }
    }

    @Test
    void aServerThatHangsUpWithoutAnAnswerMayTakeItLater() throws Exception {
        try (var smtp = new ScriptedSmtp(line -> line.equals(".") ? HANG_UP : ScriptedSmtp.replyTo(line))) {
            assertThat(deliver(smtp, SENDER, "ada@example.com").outcome()).isEqualTo(Outcome.LATER);
        }
    }

    @Test
    void aListMailHasOneClickUnsubscribe() throws Exception {
        try (var smtp = new ScriptedSmtp(ScriptedSmtp::replyTo)) {
            at(smtp.port(), SENDER).deliver(to("ada@example.com", "https://acme.example/unsubscribe?who=c-1"));

            assertThat(smtp.heard())
                    .contains(
                            "List-Unsubscribe: <https://acme.example/unsubscribe?who=c-1>",
                            "List-Unsubscribe-Post: List-Unsubscribe=One-Click");
        }
    }

    @Test
    void aServerThatIsDownIsNamed() throws Exception {
        assertThat(at(nobody(), SENDER).deliver(to("ada@example.com", null)).detail())
                .contains("127.0.0.1");
    }

    @Test
    void metricsCountADeferredMailAsFailed() {
        var mail = new MailConnector(new Templates(List.of(), null), null);

        assertThat(mail.outcome("deliver", Json.of(Handed.later("down")))).isEqualTo(Called.FAILED);
        assertThat(mail.outcome("deliver", Json.of(Handed.refused("550 no")))).isEqualTo(Called.REFUSED);
        assertThat(mail.outcome("deliver", Json.of(Handed.sent()))).isEqualTo(Called.DONE);
        assertThat(mail.outcome("compose", Json.object())).isEqualTo(Called.DONE);
    }

    private static int nobody() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }
}

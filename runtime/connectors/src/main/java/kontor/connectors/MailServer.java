package kontor.connectors;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import kontor.kernel.builtin.Handed;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.spi.Code;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPSenderFailedException;

/** The client of the SMTP server: one connection per mail, up to the configured number at a time. */
final class MailServer {
    // Authentication required, wrong password, mechanism too weak, encryption required: the operator must fix these.
    private static final Set<Integer> SETTINGS_ARE_WRONG = Set.of(530, 534, 535, 538);

    private final MailSettings settings;
    private final InternetAddress sender;
    private final Semaphore connections;
    private final Session ascii;
    private final Session utf8;
    private final Outage outage;

    /** Fails with KON-4003 if the sender is not a valid address, or a user has no password. */
    MailServer(MailSettings settings) {
        this.settings = settings;
        this.sender = sender(settings);
        this.connections = new Semaphore(settings.connections());
        this.ascii = session(settings, false);
        this.utf8 = session(settings, true);
        this.outage = new Outage("the mail server " + settings.host() + ":" + settings.port(), InstantSource.system());
    }

    /** Sends a mail to all of its recipients or to none. */
    Handed deliver(Delivery delivery) throws InterruptedException {
        List<InternetAddress> recipients;
        try {
            recipients = Addresses.all(delivery.to());
        } catch (AddressException e) {
            return Handed.refused(Code.INVALID_RECIPIENT + " '" + delivery.to() + "' is not a mail address ("
                    + describe(e) + "); expected something like ada@example.com or Ada Lovelace <ada@example.com>");
        }
        var asked = outage.now();
        connections.acquire();
        try {
            // Thousands of waiting mails learn of an outage together, instead of timing out one after another.
            var known = outage.reasonSince(asked);
            return known == null ? attempt(delivery, recipients) : Handed.later(known);
        } finally {
            connections.release();
        }
    }

    private Handed attempt(Delivery delivery, List<InternetAddress> recipients) {
        var began = outage.now();
        try {
            return deliver(delivery, recipients);
        } catch (MessagingException e) {
            return answerTo(e, began);
        } catch (KontorException e) {
            // An attachment cannot be read, which says nothing about the server.
            return Code.fateOf(e.code()) == Code.Fate.ANSWER
                    ? Handed.refused(e.toString())
                    : Handed.later(e.toString());
        }
    }

    private Handed deliver(Delivery delivery, List<InternetAddress> recipients) throws MessagingException {
        var needsUtf8 = Stream.concat(Stream.of(sender), recipients.stream())
                .filter(Addresses::needsUtf8)
                .findFirst();
        var session = needsUtf8.isPresent() ? utf8 : ascii;
        try (var connection = new SmtpConnection(session)) {
            connection.open(settings);
            if (needsUtf8.isPresent() && !connection.supportsExtension("SMTPUTF8")) {
                return withRecovery(Handed.refused(Code.NON_ASCII_RECIPIENT + " the mail server " + settings.host()
                        + " takes no address such as "
                        + needsUtf8.get().getAddress()
                        + ", with letters outside ASCII before the @ (it offers no SMTPUTF8): use another address"));
            }
            var message = MailMessage.of(session, delivery, sender, recipients);
            connection.sendMessage(message, recipients.toArray(InternetAddress[]::new));
            return withRecovery(Handed.sent());
        }
    }

    private Handed withRecovery(Handed answer) {
        return outage.recovered() ? answer.andBack() : answer;
    }

    private Handed answerTo(MessagingException e, Instant began) {
        for (Exception at = e; at != null; at = at instanceof MessagingException one ? one.getNextException() : null) {
            var code = code(at);
            if (code >= 500 && !SETTINGS_ARE_WRONG.contains(code)) {
                return withRecovery(Handed.refused(describe(at)));
            }
            if (code >= 400 && code < 500) {
                return withRecovery(Handed.later(describe(at)));
            }
        }
        var reason = e instanceof AuthenticationFailedException
                ? "the server refuses the credentials: " + describe(e)
                : describe(e);
        // The reason of an outage goes into the log and into the deliveries of others.
        outage.away(mayQuoteMail(e) ? "the server answered " + code(e) : reason, began);
        return Handed.later(reason);
    }

    private static boolean mayQuoteMail(MessagingException e) {
        return e instanceof SMTPAddressFailedException
                || (e instanceof SMTPSendFailedException failed
                        && !failed.getCommand().startsWith("MAIL"));
    }

    private static int code(Exception e) {
        return switch (e) {
            case SMTPAddressFailedException address -> address.getReturnCode();
            case SMTPSenderFailedException sender -> sender.getReturnCode();
            case SMTPSendFailedException send -> send.getReturnCode();
            default -> 0;
        };
    }

    private static String describe(Exception e) {
        var message = e.getMessage();
        return message == null ? e.getClass().getSimpleName() : message.strip().replaceAll("\\s+", " ");
    }

    private static InternetAddress sender(MailSettings settings) {
        if (settings.user() != null && settings.password() == null) {
            throw new KontorException(
                    Code.INVALID_MAIL_SETTINGS,
                    "mail has the user '" + settings.user() + "' but no password; give it one from the environment or a"
                            + " file, or leave the user out");
        }
        try {
            return Addresses.one(settings.from());
        } catch (AddressException e) {
            throw new KontorException(
                    Code.INVALID_MAIL_SETTINGS,
                    "the sender of mails is '" + settings.from() + "', which is not an address (" + describe(e)
                            + "); expected something like Acme <hello@acme.example>",
                    e);
        }
    }

    private static Session session(MailSettings settings, boolean utf8) {
        var properties = new Properties();
        var timeout = Long.toString(settings.timeout().toMillis());
        properties.put("mail.mime.allowutf8", Boolean.toString(utf8));
        properties.put("mail.smtp.connectiontimeout", timeout);
        properties.put("mail.smtp.timeout", timeout);
        properties.put("mail.smtp.writetimeout", timeout);
        properties.put("mail.smtp.socketFactory", SmtpConnection.SOCKETS);
        properties.put("mail.smtp.socketFactory.fallback", "false");
        properties.put("mail.smtp.auth", Boolean.toString(settings.user() != null));
        properties.put("mail.smtp.ssl.checkserveridentity", "true");
        switch (settings.security()) {
            case NONE -> properties.put("mail.smtp.starttls.enable", "false");
            case STARTTLS -> {
                properties.put("mail.smtp.starttls.enable", "true");
                properties.put("mail.smtp.starttls.required", "true");
            }
            case TLS -> properties.put("mail.smtp.ssl.enable", "true");
        }
        return Session.getInstance(properties);
    }
}

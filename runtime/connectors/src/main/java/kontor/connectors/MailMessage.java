package kontor.connectors;

import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.internet.MimePart;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import kontor.kernel.message.Ids;
import kontor.sdk.builtin.Delivery;

/** A delivery as a MIME message: plain text, with an HTML alternative where there is one. */
final class MailMessage extends MimeMessage {
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9._-]{1,64}");
    private static final String UTF_8 = StandardCharsets.UTF_8.name();
    private final String messageId;

    private MailMessage(Session session, String messageId) {
        super(session);
        this.messageId = messageId;
    }

    static MimeMessage of(Session session, Delivery delivery, InternetAddress sender, List<InternetAddress> recipients)
            throws MessagingException {
        var message = new MailMessage(session, messageId(delivery.id(), sender));
        message.setFrom(sender);
        message.setRecipients(Message.RecipientType.TO, recipients.toArray(InternetAddress[]::new));
        // A line break would end the header, and allow other headers to be injected.
        message.setSubject(delivery.subject() == null ? "" : delivery.subject().replaceAll("\\s+", " "), UTF_8);
        if (delivery.unsubscribe() != null) {
            message.setHeader("List-Unsubscribe", "<" + delivery.unsubscribe() + ">");
            message.setHeader("List-Unsubscribe-Post", "List-Unsubscribe=One-Click");
        }
        var attachments = Attachment.of(delivery.attachments());
        if (attachments.isEmpty()) {
            write(delivery, message);
        } else {
            message.setContent(mixed(delivery, attachments));
        }
        message.saveChanges();
        return message;
    }

    private static MimeMultipart mixed(Delivery delivery, List<Attachment> attachments) throws MessagingException {
        var body = new MimeBodyPart();
        write(delivery, body);
        var parts = new MimeMultipart("mixed", body);
        for (var attachment : attachments) {
            parts.addBodyPart(attachment.part());
        }
        return parts;
    }

    private static void write(Delivery delivery, MimePart part) throws MessagingException {
        if (delivery.html() == null) {
            part.setText(delivery.body(), UTF_8);
        } else {
            part.setContent(new MimeMultipart("alternative", text(delivery.body()), html(delivery.html())));
        }
    }

    private static MimeBodyPart text(String body) throws MessagingException {
        var part = new MimeBodyPart();
        part.setText(body, UTF_8);
        return part;
    }

    private static MimeBodyPart html(String body) throws MessagingException {
        var part = new MimeBodyPart();
        part.setText(body, UTF_8, "html");
        return part;
    }

    private static String messageId(String delivery, InternetAddress sender) {
        var left = PLAIN.matcher(delivery).matches() ? delivery : Ids.hash("message-id", delivery);
        var address = sender.getAddress();
        return "<" + left + "@" + address.substring(address.lastIndexOf('@') + 1) + ">";
    }

    @Override
    protected void updateMessageID() throws MessagingException {
        setHeader("Message-ID", messageId);
    }
}

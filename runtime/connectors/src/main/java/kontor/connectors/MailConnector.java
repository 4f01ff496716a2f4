package kontor.connectors;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import kontor.kernel.builtin.Composed;
import kontor.kernel.builtin.Handed;
import kontor.kernel.model.Json;
import kontor.kernel.port.Connector;
import kontor.kernel.port.Meters.Called;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.Delivery;
import kontor.sdk.builtin.Email;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.TaskNotice;
import kontor.templates.MailTemplates;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Sends mail through an SMTP server. If a crash causes a delivery to be sent twice, both copies have the same Message-ID, by
 * which servers and mail clients recognise the duplicate.
 */
public final class MailConnector implements Connector {
    /** The name by which rules call it: the channel of its deliveries. */
    public static final String NAME = "email";

    private static final Pattern ONE_CLICK = Pattern.compile("https://[!-~&&[^<>\"]]{1,1900}");

    private final Renderer templates;
    private final @Nullable MailServer server;
    private final TaskMails tasks;
    private final @Nullable UnsubscribeLinks unsubscribing;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /**
     * Creates the connector. Fails with KON-4003 if the sender is not a valid address or a user has no password, since every mail
     * would be refused later.
     *
     * @param templates the mail templates
     * @param settings the server; null if none is configured, in which case mails are held
     */
    public MailConnector(Templates templates, @Nullable MailSettings settings) {
        this((Renderer) templates, settings);
    }

    /** Creates the connector with templates that a deployment can replace. */
    public MailConnector(Renderer templates, @Nullable MailSettings settings) {
        this(templates, settings, null);
    }

    /** Creates the connector of a node that puts links into the mails of tasks. */
    public MailConnector(Renderer templates, @Nullable MailSettings settings, TaskMails.@Nullable Links links) {
        this(templates, settings, links, null);
    }

    /** Creates the connector of a node that also serves unsubscribe links. */
    @ApiStatus.Internal
    public MailConnector(
            Renderer templates,
            @Nullable MailSettings settings,
            TaskMails.@Nullable Links links,
            @Nullable UnsubscribeLinks unsubscribing) {
        this.unsubscribing = unsubscribing;
        this.tasks = new TaskMails(links);
        this.templates = templates;
        this.server = settings == null ? null : new MailServer(settings);
    }

    @Override
    public boolean reads(String operation) {
        return operation.equals("compose") || operation.equals("link");
    }

    @Override
    public String name() {
        return NAME;
    }

    /**
     * {@code compose}: an {@link Email.Mail} to a {@link Composed}; {@code deliver}: a {@link Delivery} to a {@link Handed};
     * {@code link}: an {@link Email.Unsubscribed} to the URL that sends it, which is empty if the node has no address.
     * Refused with KON-4001 (neither template nor text), KON-4002 (another operation), KON-4012 (the unsubscribe URL), KON-4101
     * to 4104 (the template).
     */
    @Override
    public JsonNode call(String operation, JsonNode request, String idempotencyKey) throws InterruptedException {
        return switch (operation) {
            case "compose" -> Json.of(compose(given(request, Email.Mail.class)));
            case "deliver" -> Json.of(deliver(given(request, Delivery.class)));
            case "link" -> Json.of(link(given(request, Email.Unsubscribed.class)));
            default -> throw Connector.unknownOperation(NAME, operation, "compose, deliver, link");
        };
    }

    @Override
    public Called outcome(String operation, JsonNode answer) {
        return Handed.outcome(operation, answer);
    }

    private static <T> T given(JsonNode request, Class<T> type) {
        return Objects.requireNonNull(Json.as(request, type));
    }

    private String link(Email.Unsubscribed event) {
        if (unsubscribing != null) {
            return unsubscribing.stored(event);
        }
        if (!hasWarned.getAndSet(true)) {
            LoggerFactory.getLogger(MailConnector.class)
                    .warn(
                            "{} mails to the list '{}' are sent without an unsubscribe link; set kontor.http.public-url (KONTOR_PUBLIC_URL)",
                            Code.NO_UNSUBSCRIBE_LINK.id(),
                            event.list());
        }
        return "";
    }

    private Composed compose(Email.Mail mail) {
        checkUnsubscribe(mail.unsubscribe());
        var state = server == null ? Delivery.State.HELD : Delivery.State.QUEUED;
        if (mail.template() != null) {
            var rendered = templates.render(mail.template(), MailTemplates.dataOf(mail));
            var subject = mail.subject() == null ? rendered.subject() : mail.subject();
            return new Composed(subject, rendered.text(), rendered.html(), state);
        }
        if (mail.subject() == null || mail.body() == null) {
            throw new KontorException(
                    Code.INCOMPLETE_CALL,
                    "the mail to " + mail.to() + " has " + (mail.subject() == null ? "no subject" : "no body")
                            + "; give it a template, or both a subject and a body");
        }
        var notice = TaskNotice.in(mail.body());
        if (notice.isPresent() && mail.to() != null) {
            var letter = tasks.render(notice.get(), mail.to(), mail.subject(), templates);
            return new Composed(letter.subject(), letter.text(), letter.html(), state);
        }
        return new Composed(mail.subject(), mail.body(), null, state);
    }

    // The URL is put into a header verbatim, so it must not contain anything that ends the header or the URL.
    private void checkUnsubscribe(@Nullable String url) {
        if (url != null && !ONE_CLICK.matcher(url).matches() && (unsubscribing == null || !unsubscribing.isOwn(url))) {
            throw new KontorException(
                    Code.INVALID_UNSUBSCRIBE_ADDRESS,
                    "the unsubscribe URL is '" + url + "'; expected something like"
                            + " https://acme.example/unsubscribe?who=c-1, without spaces and letters outside ASCII");
        }
    }

    private Handed deliver(Delivery delivery) throws InterruptedException {
        return server == null
                ? Handed.held()
                : server.deliver(tasks.signed(unsubscribing == null ? delivery : unsubscribing.signed(delivery)));
    }
}

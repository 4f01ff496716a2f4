package kontor.connectors;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.templates.MailTemplates;
import org.jspecify.annotations.Nullable;

/**
 * Mail templates: {@code templates/welcome.txt}, and {@code templates/welcome.html} where the mail has an HTML part. The
 * plain part is required; its first line is the subject:
 *
 * <pre>{@code
 * Subject: Welcome, {{ customer.name | default("friend") }}
 *
 * Your trial ends on {{ account.trialEnds | day }}.
 * }</pre>
 *
 * They are looked for in the configured folder, then on the class paths of the businesses. The language is Pebble's; the
 * HTML part is escaped. Variables are strict: a misspelt one is an error. A template sees the mail's
 * {@code data} as JSON, and the filters {@code day}, {@code time} and {@code money}.
 */
public final class Templates implements Renderer {
    private final MailTemplates templates;

    /**
     * Creates the templates of some businesses.
     *
     * @param businesses their class loaders; the first that has a template wins
     * @param folder a folder whose files take precedence, or null
     */
    public Templates(List<ClassLoader> businesses, @Nullable Path folder) {
        this(businesses, folder, MailTemplates::utf8);
    }

    /** Creates the templates with a decoder for encodings other than UTF-8. */
    public Templates(List<ClassLoader> businesses, @Nullable Path folder, Decoder decoder) {
        this.templates = new MailTemplates(businesses, folder, decoder::text);
    }

    /** Decodes a file's bytes. */
    @FunctionalInterface
    public interface Decoder {
        /** Returns the text in these bytes; {@code name} identifies the file in error messages. */
        String text(byte[] bytes, String name) throws IOException;
    }

    /**
     * A rendered template.
     *
     * @param subject the subject line
     * @param text the plain part
     * @param html the HTML part, null when the template has none
     */
    public record Rendered(
            String subject, String text, @Nullable String html) {}

    /**
     * Renders a template. Refused with KON-4101 (no such template), KON-4102 (it uses a value that the data lacks), KON-4103 (it
     * cannot be read), KON-4104 (it has no subject).
     */
    @Override
    public Rendered render(String template, Map<String, ?> data) {
        var mail = templates.render(template, data);
        return new Rendered(mail.subject(), mail.text(), mail.html());
    }

    @Override
    public String text(String file, Map<String, ?> data) {
        return templates.text(file, data);
    }
}

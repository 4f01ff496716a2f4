package kontor.sdk.builtin;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import kontor.sdk.Audience;
import kontor.sdk.Noun;
import kontor.sdk.StoredFile;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/** Sends mail: {@code send($.Email.send, Mail.to(customer.email(), "welcome", customer, account))}. */
@Noun
public interface Email {
    /**
     * A mail to send. Its progress is tracked in a {@link Delivery}.
     *
     * @param to the recipient's address; null for a mail to an audience
     * @param audience the recipients, who get one mail each
     * @param template the template that renders the subject and body, unless they are given
     * @param subject the subject line
     * @param body the text
     * @param data the values that the template can use, by name
     * @param attachments the files that go with it
     */
    @Verb(value = "send", action = true)
    record Mail(
            @Nullable String to,
            Audience.@Nullable Query audience,
            @Nullable String template,
            @Nullable String subject,
            @Nullable String body,
            @Nullable Map<String, Object> data,
            @Nullable List<StoredFile> attachments) {
        private static final String LIST_UNSUBSCRIBE = "listUnsubscribe";
        private static final String LIST = "kontorList";

        /** Creates a mail without attachments. */
        public Mail(
                @Nullable String to,
                Audience.@Nullable Query audience,
                @Nullable String template,
                @Nullable String subject,
                @Nullable String body,
                @Nullable Map<String, Object> data) {
            this(to, audience, template, subject, body, data, null);
        }

        /**
         * Returns a mail from a template. The template sees each record under its class name with a lower-case first
         * letter.
         */
        public static Mail to(String address, String template, Object... records) {
            return new Mail(address, null, template, null, null, data(records));
        }

        /**
         * Returns a mail from a template to each member of an audience. The template sees the member as {@code person}.
         */
        public static Mail to(Audience<?> audience, String template, Object... records) {
            return new Mail(null, audience.query(), template, null, null, data(records));
        }

        /** Returns a mail with the given subject and body. */
        public static Mail text(String address, String subject, String body) {
            return new Mail(address, null, null, subject, body, null);
        }

        /** Returns a mail with the given subject and body to each member of an audience. */
        public static Mail text(Audience<?> audience, String subject, String body) {
            return new Mail(null, audience.query(), null, subject, body, null);
        }

        /** Returns a copy that goes to this one address instead. */
        public Mail to(String address) {
            return new Mail(address, null, template, subject, body, data, attachments);
        }

        /** Returns a copy with one more value for the template. */
        public Mail with(String name, Object value) {
            var more = new LinkedHashMap<String, Object>();
            if (data != null) {
                more.putAll(data);
            }
            more.put(name, value);
            return new Mail(to, audience, template, subject, body, more, attachments);
        }

        /** Returns a copy with one more attachment, which has the file's name and type. */
        public Mail attach(StoredFile file) {
            var more = new ArrayList<>(attachments == null ? List.<StoredFile>of() : attachments);
            more.add(file);
            return new Mail(to, audience, template, subject, body, data, List.copyOf(more));
        }

        /**
         * Returns a copy whose template writes money, days and times as this reader expects them. The template sees the
         * two values as {@code readerLocale} and {@code readerZone}.
         */
        public Mail forReader(Locale locale, ZoneId zone) {
            return with("readerLocale", locale.toLanguageTag()).with("readerZone", zone.getId());
        }

        /**
         * Returns a copy with a URL for one-click unsubscription, which large mail providers require of newsletters.
         * The reader's mail client shows a button that posts {@code List-Unsubscribe=One-Click} to the URL (RFC 8058).
         *
         * <p>In a mail to an audience, {@code {id}} in the URL is replaced by the person's id. Templates see the URL as
         * {@code listUnsubscribe}.
         *
         * @param url an {@code https://} URL that accepts a POST from anyone who knows it
         */
        public Mail unsubscribe(String url) {
            return with(LIST_UNSUBSCRIBE, url);
        }

        /**
         * Returns a copy of a mail to an audience with an unsubscribe link that the node serves. Using the link sends
         * {@code $.Email.unsubscribed}, whose rule must take the member out of the audience.
         *
         * <p>Templates see the link as {@code listUnsubscribe}. If the text lacks it, it is appended when the mail is sent. In
         * production, a node without {@code http.public-url} warns, and sends the mail without a link.
         *
         * @param list the name by which the event tells your mailings apart: up to 64 letters, digits, dashes and underscores
         */
        public Mail unsubscribeFrom(String list) {
            if (audience == null || !list.matches("[\\w-]{1,64}")) {
                throw new IllegalArgumentException("unsubscribeFrom('" + list + "') needs a mail to an Audience,"
                        + " and a name of up to 64 letters, digits, dashes and underscores");
            }
            return with(LIST, list);
        }

        /** Returns the list that {@link #unsubscribeFrom(String)} has named, or null. */
        public @Nullable String unsubscribeFrom() {
            return data != null && data.get(LIST) instanceof String list ? list : null;
        }

        /** Returns the URL for one-click unsubscription, or null if there is none. */
        public @Nullable String unsubscribe() {
            var url = data == null ? null : data.get(LIST_UNSUBSCRIBE);
            return url == null ? null : url.toString();
        }

        private static Map<String, Object> data(Object[] records) {
            var data = new LinkedHashMap<String, Object>();
            for (var one : records) {
                data.put(nameOf(one), one);
            }
            return data;
        }

        private static String nameOf(Object record) {
            var name = record.getClass().getSimpleName();
            return Character.toLowerCase(name.charAt(0)) + name.substring(1);
        }
    }

    /**
     * A reader has used the link of {@link Mail#unsubscribeFrom(String)}. Each use sends it again.
     *
     * @param id the id of the audience's member, who may have been deleted since
     * @param list the list that the mail has named
     */
    @Verb("unsubscribed")
    record Unsubscribed(@Subject String id, String list) {}
}

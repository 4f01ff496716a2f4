package kontor.sdk.builtin;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import kontor.sdk.Noun;
import kontor.sdk.RawBody;
import kontor.sdk.Verb;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/** Webhooks from providers: a verified {@code POST /webhooks/{name}} becomes {@code $.Webhook.received}. */
@Noun
public interface Webhook {
    /**
     * A webhook whose signature is valid. It cannot be posted as an event.
     *
     * @param name its name in the configuration, such as {@code stripe}
     * @param id the provider's id of the event, or a hash of the signed content if the provider sends no id
     * @param type the provider's name of the event, such as {@code invoice.paid}; null if it sends none
     * @param headers the request headers, with lower-case names and without credentials
     * @param body the parsed JSON or the fields of a form; null for any other body
     * @param raw the exact bytes of the body, which are a file if they exceed a message. Then only a rule's body gets all of {@code body}
     */
    @Verb("received")
    record Received(
            String name,
            String id,
            @Nullable String type,
            Map<String, String> headers,
            @Nullable Object body,
            RawBody raw) {
        /** Returns a webhook without headers or bytes, for a rehearsal. */
        public static Received of(String name, String id, @Nullable String type, @Nullable Object body) {
            return new Received(name, id, type, Map.of(), body, RawBody.of(new byte[0]));
        }

        /** Returns whether this is the provider's name of the event. */
        public boolean is(String wanted) {
            return wanted.equals(type);
        }

        /** Returns the exact bytes of the body. */
        public byte[] bytes() {
            return raw.bytes();
        }

        /** Returns a header, ignoring the case of its name, or null if it is absent. */
        public @Nullable String header(String header) {
            return headers.get(header.toLowerCase(Locale.ROOT));
        }

        /**
         * Reads the body as a record, ignoring members that the record does not have. Refused (KON-2422) if the body
         * does not fit.
         */
        public <T> T as(Class<T> record) {
            return as("", record);
        }

        /** Like {@link #as(Class)}, for the part of the body at a JSON pointer such as {@code /data/object}. */
        public <T> T as(String pointer, Class<T> record) {
            return Run.current().read(at(pointer), record);
        }

        /**
         * Returns the part of the body at a JSON pointer: a map, list, string, number or boolean, or null if there is
         * none.
         */
        public @Nullable Object at(String pointer) {
            if (!pointer.isEmpty() && !pointer.startsWith("/")) {
                throw new IllegalArgumentException(
                        "'" + pointer + "' is not a JSON pointer; expected one as /data/object/id");
            }
            var value = body;
            var parts = pointer.split("/", -1);
            for (int i = 1; i < parts.length; i++) {
                value = member(value, parts[i].replace("~1", "/").replace("~0", "~"));
            }
            return value;
        }

        private static @Nullable Object member(@Nullable Object value, String key) {
            if (value instanceof List<?> list && key.matches("\\d{1,9}")) {
                int index = Integer.parseInt(key);
                return index < list.size() ? list.get(index) : null;
            }
            return value instanceof Map<?, ?> map ? map.get(key) : null;
        }
    }
}

package kontor.sdk.builtin;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import kontor.sdk.Noun;
import kontor.sdk.RawBody;
import kontor.sdk.Verb;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/** Webhooks of providers: a verified {@code POST /webhooks/{name}} becomes {@code $.Webhook.received}. */
@Noun
public interface Webhook {
    /**
     * A webhook whose signature is valid. It cannot be posted as an event.
     *
     * @param name its name in the configuration, as {@code stripe}
     * @param id the provider's id of the event; a hash of the signed content where the provider sends none
     * @param type the provider's name of the event, as {@code invoice.paid}; null where it sends none
     * @param headers the request headers in lower case, without credentials
     * @param body the parsed JSON or the fields of a form; null for any other body
     * @param raw the exact bytes of the body
     */
    @Verb("received")
    record Received(
            String name,
            String id,
            @Nullable String type,
            Map<String, String> headers,
            @Nullable Object body,
            RawBody raw) {
        /** A webhook for a rehearsal, without headers and bytes. */
        public static Received of(String name, String id, @Nullable String type, @Nullable Object body) {
            return new Received(name, id, type, Map.of(), body, RawBody.of(new byte[0]));
        }

        /** Whether the provider calls the event so. */
        public boolean is(String wanted) {
            return wanted.equals(type);
        }

        /** The exact bytes of the body. */
        public byte[] bytes() {
            return raw.bytes();
        }

        /** A header by its name in any case; null where it is absent. */
        public @Nullable String header(String header) {
            return headers.get(header.toLowerCase(Locale.ROOT));
        }

        /** The body as a record; refused (KON-2422) when it does not fit. Members that the record lacks are dropped. */
        public <T> T as(Class<T> record) {
            return as("", record);
        }

        /** The same for the part of the body at a JSON pointer, as {@code /data/object}. */
        public <T> T as(String pointer, Class<T> record) {
            return Run.current().read(at(pointer), record);
        }

        /** The part of the body at a JSON pointer: a map, list, text, number or boolean; null where there is none. */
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

package kontor.sdk.builtin;

import java.util.LinkedHashMap;
import java.util.Map;
import kontor.sdk.Noun;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/** Records events for later analysis: {@code send($.Analytics.track, Track.of("conversion", account.id()))}. */
@Noun
public interface Analytics {
    /**
     * Records that something happened, as an {@link Event}.
     *
     * @param event the kind of event, such as {@code conversion}
     * @param account the account concerned
     * @param data further details
     */
    @Verb(value = "track", action = true)
    record Track(
            String event,
            @Nullable String account,
            @Nullable Map<String, Object> data) {
        /** Returns an event of an account. */
        public static Track of(String event, String account) {
            return new Track(event, account, null);
        }

        /** Returns a copy with one more value in its data. */
        public Track with(String name, Object value) {
            var more = new LinkedHashMap<String, Object>();
            if (data != null) {
                more.putAll(data);
            }
            more.put(name, value);
            return new Track(event, account, more);
        }
    }
}

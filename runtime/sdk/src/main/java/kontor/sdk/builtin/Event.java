package kontor.sdk.builtin;

import java.time.Instant;
import java.util.Map;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import org.jspecify.annotations.Nullable;

/**
 * An event that was recorded by {@code Analytics.track}.
 *
 * @param id the id
 * @param type the kind of event
 * @param account the account concerned
 * @param timestamp the time of the event
 * @param data further details
 */
@Noun(fact = true)
public record Event(
        String id,
        @Indexed String type,
        @Indexed @Nullable String account,
        @Indexed Instant timestamp,
        @Nullable Map<String, Object> data) {}

package kontor.sdk.builtin;

import java.time.Instant;
import kontor.sdk.Indexed;
import kontor.sdk.IndexedBy;
import kontor.sdk.Noun;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * One use of something that is counted or billed.
 *
 * @param id the id
 * @param account the account that used it
 * @param endpoint the endpoint that was used
 * @param timestamp the time of use
 * @param units the number of units used
 */
@Noun(fact = true)
@IndexedBy({"account", "timestamp"})
public record Usage(
        String id,
        @Indexed String account,
        @Nullable String endpoint,
        @Indexed Instant timestamp,
        long units) {
    /**
     * Records one use.
     *
     * @param account the account that used the endpoint
     * @param endpoint the endpoint that was used
     * @param timestamp the time of use; null for the run's time
     */
    @Verb(value = "track", action = true)
    public record Track(
            String account,
            @Nullable String endpoint,
            @Nullable Instant timestamp) {}
}

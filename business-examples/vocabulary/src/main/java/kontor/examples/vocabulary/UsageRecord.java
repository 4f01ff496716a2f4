package kontor.examples.vocabulary;

import java.time.Instant;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import org.jspecify.annotations.Nullable;

/**
 * One call of the API.
 *
 * @param id the id
 * @param account the calling account
 * @param endpoint the endpoint called
 * @param timestamp the time of the call
 * @param units the number of calls that it counts as
 */
@Noun(fact = true)
public record UsageRecord(
        String id,
        @Indexed String account,
        @Nullable String endpoint,
        @Indexed Instant timestamp,
        long units) {}

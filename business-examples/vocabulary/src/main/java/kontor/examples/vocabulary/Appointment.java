package kontor.examples.vocabulary;

import java.time.Instant;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;

/**
 * An appointment with an account.
 *
 * @param id the id
 * @param account the account
 * @param type the purpose
 * @param at the start time
 * @param duration the length in minutes
 */
@Noun
public record Appointment(
        String id,
        @Indexed String account,
        String type,
        @Indexed Instant at,
        int duration) {}

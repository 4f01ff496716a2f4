package kontor.node.transfer.words;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Unique;
import org.jspecify.annotations.Nullable;

/**
 * A patient, with a field of every kind that a noun can have.
 *
 * @param id the number
 * @param lastName the family's name
 * @param firstName the given names
 * @param born the day of birth
 * @param weight in kilograms
 * @param visits how often the patient came
 * @param insured whether an insurance pays
 * @param status where the patient is in the treatment
 * @param address where the patient lives
 * @param allergies the patient's allergies
 * @param email the address for letters
 * @param seenAt when the patient was here last
 * @param stay how long
 * @param wakesAt the hour at which medicine is taken
 * @param next the next appointment, in the clinic's own time
 * @param score a number from a model
 * @param contacts whom to call
 * @param labels anything else
 */
@Noun
public record Patient(
        String id,
        @Indexed String lastName,
        @Nullable String firstName,
        @Nullable LocalDate born,
        @Nullable BigDecimal weight,
        @Nullable Long visits,
        @Nullable Boolean insured,
        @Nullable Status status,
        @Nullable Address address,
        @Nullable List<String> allergies,
        @Unique @Nullable String email,
        @Nullable Instant seenAt,
        @Nullable Duration stay,
        @Nullable LocalTime wakesAt,
        @Nullable LocalDateTime next,
        @Nullable Double score,
        @Nullable List<Contact> contacts,
        @Nullable Map<String, String> labels) {
    /** Where a patient is in the treatment. */
    public enum Status {
        WAITING,
        IN_TREATMENT,
        DISCHARGED
    }

    /**
     * Where somebody lives.
     *
     * @param street with the number
     * @param zip the postal code
     * @param city the town
     */
    public record Address(
            @Nullable String street,
            @Nullable String zip,
            @Nullable String city) {}

    /**
     * Somebody to call.
     *
     * @param name who it is
     * @param phone the number
     */
    public record Contact(String name, @Nullable String phone) {}
}

package kontor.bench.words;

import java.math.BigDecimal;
import java.time.LocalDate;
import kontor.sdk.Noun;
import kontor.sdk.Unique;

/**
 * A row of an address list, as companies import it.
 *
 * @param id the id
 * @param firstName the first name
 * @param lastName the last name
 * @param email different in each contact
 * @param phone the phone number
 * @param born the date of birth
 * @param street the street with its number
 * @param zip the postal code
 * @param city the city
 * @param country the country's code
 * @param balance the open amount
 * @param visits the number of visits
 * @param active whether the contact is a customer
 */
@Noun
public record Contact(
        String id,
        String firstName,
        String lastName,
        @Unique String email,
        String phone,
        LocalDate born,
        String street,
        String zip,
        String city,
        String country,
        BigDecimal balance,
        int visits,
        boolean active) {}

package workshop;

import java.math.BigDecimal;
import java.util.List;
import kontor.sdk.AtLeast;
import kontor.sdk.Noun;
import kontor.sdk.Personal;
import kontor.sdk.StoredFile;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * Something that a customer wants repaired.
 *
 * @param id the id
 * @param email the customer's address
 * @param photo the customer's photo of the damage
 * @param answer the customer's answer to the quote
 * @param invoice the invoice as it was mailed
 */
@Noun
public record Repair(
        String id,
        @Personal String email,
        @Personal StoredFile photo,
        @Nullable String answer,
        @Nullable StoredFile invoice) {
    /** The workshop has estimated the price, in francs with VAT. */
    @Verb
    public record Quoted(@Subject String repair, @AtLeast(0) BigDecimal price) {}

    /** A customer wants their data erased. */
    @Verb(action = true)
    public record Erase(@Subject String repair) {}

    /** The work is done; its labour and parts are in francs without VAT. The name and address are printed on the invoice. */
    @Verb
    public record Finished(
            @Subject String repair,
            @AtLeast(0) BigDecimal labour,
            @AtLeast(0) BigDecimal parts,
            @Nullable String name,
            @Nullable List<String> address) {}
}

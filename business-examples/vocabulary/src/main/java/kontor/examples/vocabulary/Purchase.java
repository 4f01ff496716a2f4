package kontor.examples.vocabulary;

import java.math.BigDecimal;
import kontor.sdk.AtLeast;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/** The purchase of a content item. */
@Noun
public interface Purchase {
    /**
     * A buyer wants a licence.
     *
     * @param id the purchase's id
     * @param content the content's id
     * @param buyer the buyer's id; mail goes to the {@code Person} with this id
     * @param amount what the buyer offers, which must reach the content's price; null to pay that price
     * @param licenseType {@code subscription} for 30 days; any other type is perpetual
     */
    @Verb("initiated")
    record Initiated(
            @Subject String id,
            String content,
            String buyer,
            @AtLeast(0) @Nullable BigDecimal amount,
            String licenseType) {}
}

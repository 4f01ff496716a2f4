package kontor.examples.vocabulary;

import java.util.List;
import kontor.sdk.Noun;
import kontor.sdk.Verb;

/** Notifications for the people who run the business. */
@Noun
public interface Alert {
    /**
     * Sends an alert.
     *
     * @param type the kind of alert, such as {@code low-stock}
     * @param products the affected products
     * @param recipients the recipients' mail addresses
     */
    @Verb(value = "send", action = true)
    record Send(String type, List<Product> products, List<String> recipients) {}
}

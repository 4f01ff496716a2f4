package kontor.examples.vocabulary;

import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;

/** The help that a shop's customers get. */
@Noun
public interface Support {
    /**
     * A customer writes to support.
     *
     * @param customer the id of the customer, who is signed in
     * @param text the customer's words
     */
    @Verb(value = "ask", reply = Reply.class)
    record Ask(@Subject String customer, String text) {}

    /**
     * The answer to a customer.
     *
     * @param text the answer
     */
    record Reply(String text) {}
}

package kontor.examples.vocabulary;

import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;

/**
 * The database that holds an account's data.
 *
 * @param id the account's id
 * @param name its name on the database server
 * @param state the state
 */
@Noun
public record Database(String id, String name, State state) {
    /** The state of a database. */
    public enum State {
        /** The database accepts data. */
        READY
    }

    /**
     * Sets up the database of an account, unless it already has one.
     *
     * @param account the account
     */
    @Verb(action = true)
    public record Provision(@Subject String account) {}
}

package kontor.subscriptions.club;

import static kontor.sdk.Do.*;

import kontor.sdk.Noun;
import kontor.sdk.Verb;

/** The staff of a test, who call the library. */
@Noun
public interface Desk {
    /** Makes the call that a test has registered under a number. */
    @Verb(reply = Result.class)
    record Call(String id, int number) {}

    /** What it has returned, as text. */
    record Result(String text) {}
}

package kontor.testkit.words;

import kontor.sdk.Noun;
import kontor.sdk.Personal;
import kontor.sdk.Verb;

/** Somebody who can be forgotten. */
@Noun
public record Guest(String id, @Personal String name, int nights) {
    /** Something that a guest does. */
    @Verb({"stays", "leaves", "returns"})
    public record Stay(String guest) {}
}

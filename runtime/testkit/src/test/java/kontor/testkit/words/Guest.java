package kontor.testkit.words;

import kontor.sdk.Noun;
import kontor.sdk.Personal;
import kontor.sdk.Subject;
import kontor.sdk.Verb;

/** Somebody who can be forgotten. */
@Noun
public record Guest(String id, @Personal String name, int nights) {
    /** Something that a guest does. */
    @Verb({"stays", "leaves", "returns"})
    public record Stay(String guest) {}

    /** A guest's name for the list of a table. */
    @Verb({"seated", "moved", "served"})
    public record Seat(@Subject String id, @Personal String name, String table) {}
}

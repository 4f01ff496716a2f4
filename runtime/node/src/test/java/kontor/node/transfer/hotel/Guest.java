package kontor.node.transfer.hotel;

import kontor.sdk.Noun;
import kontor.sdk.Personal;
import kontor.sdk.Searchable;
import kontor.sdk.Subject;
import kontor.sdk.Unique;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/** A guest of the hotel. */
@Noun
public record Guest(
        String id,
        @Personal @Unique @Nullable String email,
        @Searchable @Nullable String wishes,
        @Nullable Long nights) {
    /** A guest is expected, who has no row yet. */
    @Verb("expected")
    public record Expected(@Subject String id) {}
}

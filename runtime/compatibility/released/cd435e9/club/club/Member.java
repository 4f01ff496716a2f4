package club;

import java.math.BigDecimal;
import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Personal;
import kontor.sdk.Subject;
import kontor.sdk.Unique;
import kontor.sdk.Verb;

@Noun
public record Member(
        String id,
        @Personal String name,
        @Personal @Unique String email,
        @Indexed String team,
        BigDecimal dues,
        long visits) {
    @Verb("joined")
    public record Join(String id, String name, String email, String team) {}

    @Verb({"paid", "visited", "edited", "booked", "synced", "applied"})
    public record About(@Subject String id) {}
}

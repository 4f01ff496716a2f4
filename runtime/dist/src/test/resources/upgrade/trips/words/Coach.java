package trips.words;

import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;

@Noun
public record Coach(String id, long seats) {
    @Verb(reply = Seat.class)
    public record Reserve(@Subject String coach) {}

    public record Seat(long number) {}
}

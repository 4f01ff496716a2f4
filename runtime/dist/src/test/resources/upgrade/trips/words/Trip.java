package trips.words;

import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;

@Noun
public interface Trip {
    @Verb({"booked", "paid"})
    record Booking(@Subject String trip) {}
}

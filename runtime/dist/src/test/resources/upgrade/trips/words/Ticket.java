package trips.words;

import kontor.sdk.Indexed;
import kontor.sdk.Noun;
import kontor.sdk.Personal;
import kontor.sdk.Unique;

@Noun
public record Ticket(
        String id,
        @Indexed String trip,
        @Unique String seat,
        @Personal String name,
        long stamps) {}

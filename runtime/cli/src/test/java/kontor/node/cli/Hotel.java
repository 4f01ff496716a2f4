package kontor.node.cli;

import kontor.node.change.Sources;

/**
 * A hotel with rules of every kind that an import can start. It is a jar of its own: on the class path its personal data
 * would be in the store of every test.
 */
final class Hotel {
    static final Sources SOURCES = Sources.of("hotel", "Hotel")
            .type("hotel.Guest", """
            @Noun public record Guest(
                    String id,
                    @Personal @Unique @Nullable String email,
                    @Searchable @Nullable String wishes,
                    @Nullable Long nights) {
                @Verb("expected") public record Expected(@Subject String id) {}
            }""")
            .type("hotel.Visit", "@Noun(fact = true) public record Visit(String id, String guest) {}")
            .type("hotel.Hotel", """
            public final class Hotel implements Business {
                final Rule welcome = on($.Guest.created, _ -> {});
                final Rule pamper = on($.Guest.created, _ -> {}).when(guest -> "suite".equals(guest.wishes()));
                final Rule changed = on($.Guest.updated, _ -> {});
                final Rule regular = on($.Guest.nights.reaches(10), _ -> {});
                final Rule thank = on($.Visit.created, _ -> {});
                final Rule audit = on($.everything, _ -> {});
                final Rule expect = on($.Guest.expected, guest -> {
                    next($.Guest.created, about(guest.id()), days(1));
                });
            }""");

    private Hotel() {}
}

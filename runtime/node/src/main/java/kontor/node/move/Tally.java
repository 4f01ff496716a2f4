package kontor.node.move;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import kontor.kernel.archive.Item;

/** Counts items, for a person who waits. */
final class Tally {
    private long documents;
    private long messages;
    private long runs;
    private long entities;
    private long events;
    private long others;

    void add(Item item) {
        switch (item) {
            case Item.Document _ -> documents++;
            case Item.Logged _ -> messages++;
            case Item.Run _ -> runs++;
            case Item.Event one -> {
                events++;
                entities += one.event().version() == 1 ? 1 : 0;
            }
            default -> others++;
        }
    }

    long items() {
        return documents + messages + runs + events + others;
    }

    @Override
    public String toString() {
        var parts = new ArrayList<>(List.of(count(messages, "message", "messages"), count(runs, "run", "runs")));
        parts.add(count(entities, "entity", "entities") + " with " + count(events, "event", "events"));
        parts.add(count(documents + others, "other row", "other rows"));
        return String.join(", ", parts);
    }

    private static String count(long number, String one, String many) {
        return String.format(Locale.ROOT, "%,d %s", number, number == 1 ? one : many);
    }
}

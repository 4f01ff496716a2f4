package kontor.kernel.webhook;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import kontor.kernel.model.Model;
import kontor.kernel.model.OfferedEvents;

/** The events that a subscription names: {@code Order.created}, {@code Order.*} or {@code *}. */
public final class EventPatterns {
    private EventPatterns() {}

    /** Returns the types that match any of the patterns, in the model's names. */
    public static Set<String> types(Model model, Collection<String> patterns) {
        return OfferedEvents.types(model.lexicon(), patterns);
    }

    /** Every type that a pattern can name. */
    public static List<String> offered(Model model) {
        return OfferedEvents.offered(model.lexicon());
    }
}

package kontor.sdk.words;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A trigger on a field. It fires when a write crosses an edge, and not when the value stays on the same side. Its
 * message carries the entity after the write.
 *
 * @param noun the entity's noun
 * @param field the field's name
 * @param edge the kind of crossing
 * @param value the threshold or target value; null if the edge has none
 */
public record Trigger<E>(
        Noun<E> noun, String field, Edge edge, @Nullable Object value) implements Source<E>, Awaitable<E> {
    /** The kinds of crossing. */
    public enum Edge {
        /** From below the value to the value or above. */
        REACHES,
        /** From the value or above to below it. */
        FALLS_BELOW,
        /** Any decrease; with a value, a decrease by at least that much. */
        DROPS,
        /** Any increase. */
        RISES,
        /** From another value to this one. */
        BECOMES,
        /** Any change. */
        CHANGES;

        /** Returns the name of the method that creates such a trigger, such as {@code fallsBelow}. */
        public String word() {
            return switch (this) {
                case REACHES -> "reaches";
                case FALLS_BELOW -> "fallsBelow";
                case DROPS -> "drops";
                case RISES -> "rises";
                case BECOMES -> "becomes";
                case CHANGES -> "changes";
            };
        }
    }

    @Override
    public String name() {
        var argument = value instanceof Enum<?> constant ? constant.name().toLowerCase(Locale.ROOT) : value;
        return noun.name() + "." + field + "." + edge.word() + (argument == null ? "" : "(" + argument + ")");
    }

    @Override
    public Class<E> payload() {
        return noun.type();
    }
}

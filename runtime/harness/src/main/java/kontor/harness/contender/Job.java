package kontor.harness.contender;

import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import kontor.harness.load.Traffic;
import org.jspecify.annotations.Nullable;

/**
 * Requests that each have one durable effect.
 *
 * @param traffic the requests
 * @param effects counts the effects that are stored
 * @param name the name of the effects, such as {@code accounts}
 * @param done whether the work that follows the responses has ended for so many requests; null if none follows
 */
public record Job(
        Traffic traffic,
        LongSupplier effects,
        String name,
        @Nullable LongPredicate done) {}

package kontor.kernel.message;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Narrows a search for messages by their payloads. Where one of these fields holds a message's subject, the index of subjects finds it.
 * Any other message is a <em>stray</em> and has to be read: its sender gave another subject, its release had another {@code @Subject}, or
 * it is not indexed.
 *
 * @param values the wanted values by field
 * @param withStrays false if an earlier search has read the strays
 */
@ApiStatus.Internal
public record Sought(Map<String, Set<String>> values, boolean withStrays) {
    /** Returns the wanted subjects among the messages with these {@linkplain SubjectKeys#holders holders}; empty for strays. */
    public Optional<Set<String>> subjects(String holders) {
        return Stream.of(holders.split("\\.", -1))
                .filter(name -> !name.isEmpty() && values.containsKey(name))
                .findFirst()
                .map(values::get);
    }
}

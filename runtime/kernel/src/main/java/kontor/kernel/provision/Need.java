package kontor.kernel.provision;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * A name that a business's code expects in the configuration.
 *
 * @param type the type that a setting is read as; null if it is not known
 * @param place the file and line
 */
public record Need(Configured kind, String name, @Nullable Class<?> type, String place) {
    /**
     * Returns a line for each need that a configuration does not meet, beginning with its code.
     *
     * @param names the configured names
     * @param settings the settings' values, as far as they are known
     */
    public static List<String> unmet(
            Collection<Need> needs, Map<Configured, ? extends Collection<String>> names, Settings settings) {
        return needs.stream()
                .flatMap(need -> need.problem(names.get(need.kind), settings).stream())
                .distinct()
                .toList();
    }

    private Optional<String> problem(@Nullable Collection<String> known, Settings settings) {
        if (known == null || !known.contains(name)) {
            return Optional.of(
                    Code.NOT_CONFIGURED + " " + place + ": " + kind.missing(name, known == null ? List.of() : known));
        }
        try {
            if (type != null && settings.names().contains(name)) {
                settings.read(name, type);
            }
            return Optional.empty();
        } catch (KontorException e) {
            return Optional.of(e.code() + " " + place + ": " + e.getMessage());
        }
    }
}

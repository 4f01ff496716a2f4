package kontor.node.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import kontor.kernel.model.Nearest;

/** Detects environment variables that are probably misspelt. */
final class Variables {
    private static final String PREFIX = "KONTOR_";
    /** The variables that Kubernetes sets in each pod for a service named kontor. */
    private static final Pattern OF_KUBERNETES =
            Pattern.compile("KONTOR_(.+_)?(SERVICE_(HOST|PORT(_.+)?)|PORT(_\\d+_(TCP|UDP)(_.+)?)?)");

    private Variables() {}

    /** Returns a warning for each variable that has Kontor's prefix but is never read. */
    static List<String> unread(Declaration declaration, ConfigSource source) {
        var known = new TreeSet<>(declaration.otherVariables());
        source.variables().forEach(known::add);
        declaration.named().forEach((section, keys) -> {
            if (!keys.isEmpty()) {
                source.entries(section).stream()
                        .flatMap(ConfigSource::variables)
                        .forEach(known::add);
            }
        });
        SqlSection.inVariables(source).stream().flatMap(ConfigSource::variables).forEach(known::add);
        var remarks = new ArrayList<String>();
        for (var name : new TreeSet<>(source.environment().keySet())) {
            if (name.toUpperCase(Locale.ROOT).startsWith(PREFIX)
                    && !known.contains(name)
                    && !OF_KUBERNETES.matcher(name).matches()) {
                remarks.add(
                        "there is no variable " + name + "; "
                                + Nearest.hint(
                                        name,
                                        known,
                                        "settings that docs/configuration.md lists no variable for are keys of the configuration file"));
            }
        }
        return remarks;
    }
}

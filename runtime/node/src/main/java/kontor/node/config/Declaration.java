package kontor.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The keys that {@code kontor-defaults.conf} declares, with their defaults and variables. Each module may have such a
 * file. In a named section users choose the names of the entries, and a placeholder such as {@code "<name>"} declares the
 * keys of an entry.
 */
final class Declaration {
    static final String RESOURCE = "kontor-defaults.conf";
    static final Pattern PLACEHOLDER = Pattern.compile("<\\w+>");
    /** Stands for the name of an entry in a variable. */
    static final String NAME = "<NAME>";

    static final Declaration OF_NODE =
            new Declaration(ConfigFactory.parseResources(Declaration.class.getClassLoader(), RESOURCE));

    private final Map<String, DeclaredKey> keys = new LinkedHashMap<>();
    private final Map<String, Map<String, DeclaredKey>> named = new LinkedHashMap<>();
    private final Config declared;
    private final Config defaults;

    Declaration(Config declared) {
        this.declared = declared;
        this.defaults = section("", declared.getObject("kontor")).toConfig();
    }

    /** Returns the defaults under {@code kontor}. */
    Config defaults() {
        return defaults;
    }

    /** Returns the keys outside of the named sections, by their path under {@code kontor}. */
    Map<String, DeclaredKey> keys() {
        return keys;
    }

    /** Returns the keys of an entry for each named section; none if its entries are plain values. */
    Map<String, Map<String, DeclaredKey>> named() {
        return named;
    }

    /** Returns the keys of an entry of this named section. */
    Map<String, DeclaredKey> ofEntries(String section) {
        var found = named.get(section);
        if (found == null) {
            throw new IllegalArgumentException(RESOURCE + " declares no named section " + section);
        }
        return found;
    }

    /** Returns the variables that are no keys. */
    Set<String> otherVariables() {
        return declared.getObject("variables").keySet();
    }

    /** Returns the members of a section in the order of the file. */
    static List<Map.Entry<String, ConfigValue>> members(ConfigObject section) {
        return section.entrySet().stream()
                .sorted(Comparator.comparingInt(
                        member -> member.getValue().origin().lineNumber()))
                .toList();
    }

    // Collects a section's keys, and returns its defaults.
    private ConfigObject section(String path, ConfigObject section) {
        for (var member : section.entrySet()) {
            if (PLACEHOLDER.matcher(member.getKey()).matches()) {
                return namedSection(path, member.getValue(), section.withoutKey(member.getKey()));
            }
        }
        var usual = section;
        for (var member : section.entrySet()) {
            var at = path.isEmpty() ? member.getKey() : path + "." + member.getKey();
            if (member.getValue() instanceof ConfigObject inner) {
                usual = usual.withValue(member.getKey(), section(at, inner));
            } else {
                keys.put(at, DeclaredKey.of(at, member.getValue()));
            }
        }
        return usual;
    }

    private ConfigObject namedSection(String path, ConfigValue placeholder, ConfigObject builtIn) {
        var ofEntry = new LinkedHashMap<String, DeclaredKey>();
        if (placeholder instanceof ConfigObject entry) {
            members(entry).forEach(key -> ofEntry.put(key.getKey(), DeclaredKey.of(key.getKey(), key.getValue())));
        }
        named.put(path, ofEntry);
        var usual = builtIn;
        for (var entry : builtIn.entrySet()) {
            usual = usual.withValue(entry.getKey(), entry.getValue().withFallback(placeholder));
        }
        return usual;
    }
}

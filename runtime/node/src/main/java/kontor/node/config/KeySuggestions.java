package kontor.node.config;

import com.typesafe.config.ConfigObject;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kontor.kernel.model.Nearest;

/** Suggests the configuration key that the user meant. */
final class KeySuggestions {
    private static final int MAX_SUGGESTIONS = 3;

    private KeySuggestions() {}

    /** Returns "did you mean …?" for an unknown key. Both arguments are relative to {@code kontor}. */
    static String hint(String given, ConfigObject known) {
        var all = new TreeSet<String>();
        collect("", known, all);
        var found = likely(given, all);
        return found.isEmpty()
                ? "conf/kontor.conf has all"
                : found.stream()
                        .limit(MAX_SUGGESTIONS)
                        .map(key -> "kontor." + key)
                        .collect(Collectors.joining(", ", "did you mean ", "?"));
    }

    private static void collect(String path, ConfigObject object, Set<String> all) {
        object.forEach((name, value) -> {
            var at = path.isEmpty() ? name : path + "." + name;
            all.add(at);
            if (value instanceof ConfigObject inner) {
                collect(at, inner, all);
            }
        });
    }

    // In order: the same letters, a longer name in the same section, the same name in another section, a misspelling.
    private static Set<String> likely(String given, Set<String> all) {
        var plain = plain(given);
        var name = last(given);
        var found = new LinkedHashSet<String>();
        all.stream().filter(key -> plain(key).equals(plain)).forEach(found::add);
        all.stream().filter(key -> plain(key).startsWith(plain)).forEach(found::add);
        all.stream().filter(key -> plain(last(key)).equals(plain(name))).forEach(found::add);
        if (found.isEmpty()) {
            var place = given.substring(0, given.length() - name.length());
            var siblings = all.stream()
                    .filter(key -> key.startsWith(place) && key.indexOf('.', place.length()) < 0)
                    .map(key -> key.substring(place.length()))
                    .toList();
            Nearest.of(name, siblings).forEach(near -> found.add(place + near));
        }
        if (found.isEmpty()) {
            found.addAll(Nearest.of(given, all));
        }
        return found;
    }

    private static String last(String key) {
        return key.substring(key.lastIndexOf('.') + 1);
    }

    private static String plain(String key) {
        return key.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
    }
}

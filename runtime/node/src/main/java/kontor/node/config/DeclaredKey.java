package kontor.node.config;

import com.typesafe.config.ConfigValue;
import java.util.regex.Pattern;

/**
 * A key of the {@link Declaration}. A variable that it lacks is empty.
 *
 * @param usual the default
 * @param variable overrides the value
 * @param contentVariable overrides the content of the file that the key names
 */
record DeclaredKey(ConfigValue usual, String variable, String contentVariable) {
    /** Matches the comment after a key. */
    static final Pattern VARIABLES = Pattern.compile("( KONTOR_[A-Z0-9_<>]+,?)+");

    /** Reads a key from its default. The variable of a key {@code x-file} is for the path only if it ends with _FILE. */
    static DeclaredKey of(String name, ConfigValue usual) {
        var variable = "";
        var content = "";
        for (var comment : usual.origin().comments()) {
            if (VARIABLES.matcher(comment.stripTrailing()).matches()) {
                for (var one : comment.strip().split(", ", -1)) {
                    if (name.endsWith("file") && !one.endsWith("_FILE")) {
                        content = one;
                    } else {
                        variable = one;
                    }
                }
            }
        }
        return new DeclaredKey(usual, variable, content);
    }
}

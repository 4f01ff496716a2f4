package kontor.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kontor.kernel.text.NumberText;
import kontor.node.text.SavedText;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Looks values up in the environment first, then in the configuration. Invalid values are refused with KON-1001.
 *
 * @param config the keys under {@code kontor}, defaults included
 * @param environment the variables of the process
 * @param used the variables read so far, by the key that each overrides
 */
record ConfigSource(Config config, Map<String, String> environment, Map<String, Setting> used) {
    private static final int MAX_PORT = 65_535;
    /** Matches text that a shell would have expanded: {@code ~}, {@code $HOME}, {@code %USERPROFILE%}. */
    private static final Pattern OF_SHELLS = Pattern.compile("~|\\$|%\\w+%");

    /** Returns a string. An empty variable counts as unset. */
    String text(String variable, String key) {
        var value = variable(variable, key);
        return value == null ? config.getString(key) : value;
    }

    /** Returns a string, or null if it is blank. */
    @Nullable
    String textOrNull(String variable, String key) {
        var text = text(variable, key);
        return text.isBlank() ? null : text;
    }

    int number(String variable, String key) {
        var value = variable(variable, key);
        if (value == null) {
            return config.getInt(key);
        }
        try {
            long number = NumberText.whole(value);
            if (number >= 0 && number <= (key.endsWith("port") ? MAX_PORT : Integer.MAX_VALUE)) {
                return (int) number;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new KontorException(
                Code.INVALID_CONFIGURATION, variable + " is '" + value + "'; expected a number, such as 8080");
    }

    boolean flag(String variable, String key) {
        var value = variable(variable, key);
        if (value == null) {
            return config.getBoolean(key);
        }
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "1" -> true;
            case "false", "no", "off", "0" -> false;
            default ->
                throw new KontorException(
                        Code.INVALID_CONFIGURATION, variable + " is '" + value + "'; expected true or false");
        };
    }

    /** Returns a duration, which must have a unit. */
    Duration duration(String variable, String key) {
        var value = variable(variable, key);
        if (value == null) {
            return config.getDuration(key);
        }
        try {
            if (!value.matches("[\\d.]+")) {
                return ConfigFactory.parseMap(Map.of("value", value)).getDuration("value");
            }
        } catch (ConfigException e) {
            // Reported below.
        }
        throw new KontorException(
                Code.INVALID_CONFIGURATION,
                variable + " is '" + value + "'; expected a time with its unit, such as 60 s");
    }

    /** Returns an enum constant, ignoring case. */
    <E extends Enum<E>> E choice(String variable, String key, Class<E> type) {
        return oneOf(text(variable, key), variable + " or " + key, type);
    }

    /** Parses an enum constant; {@code name} identifies the setting in an error. */
    static <E extends Enum<E>> E oneOf(String given, String name, Class<E> type) {
        return Arrays.stream(type.getEnumConstants())
                .filter(one -> one.name().equalsIgnoreCase(given.strip()))
                .findFirst()
                .orElseThrow(() -> new KontorException(
                        Code.INVALID_CONFIGURATION,
                        name + " is '" + given + "'; expected one of " + words(type.getEnumConstants())));
    }

    private static String words(Enum<?>[] all) {
        return Arrays.stream(all)
                .map(one -> one.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(", "));
    }

    /** Returns a required path. */
    Path path(String variable, String key) {
        var value = variable(variable, key);
        return value == null ? required(config.getString(key), "kontor." + key) : required(value, variable);
    }

    /** Parses a required path; {@code name} identifies the setting in an error. */
    static Path required(String named, String name) {
        var path = pathOrNull(named, name);
        if (path == null) {
            throw new KontorException(Code.INVALID_CONFIGURATION, name + " is empty; expected a file or folder");
        }
        return path;
    }

    /** Parses a path, or returns null if it is blank; {@code name} identifies the setting in an error. */
    @Nullable
    static Path pathOrNull(String named, String name) {
        var text = named.strip();
        if (text.isEmpty()) {
            return null;
        }
        if (OF_SHELLS.matcher(text).lookingAt()) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    name + " is '" + text + "', which only a shell expands; write the full path, such as "
                            + System.getProperty("user.home") + "/kontor");
        }
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    name + " is '" + text + "', which is not a valid path: " + e.getReason()
                            + "; for non-ASCII characters start with LANG=C.UTF-8",
                    e);
        }
    }

    /** Returns a secret from a variable or from the file that a key names, or null if neither is set. */
    @Nullable
    String secret(String variable, String fileKey) {
        return secretIn(variable, config.getString(fileKey));
    }

    /** Returns a single-line secret from a variable or a file, or null if neither is set. */
    @Nullable
    String secretIn(String variable, String file) {
        var secret = secretText(variable, file);
        if (secret != null && secret.chars().anyMatch(Character::isISOControl)) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    (variable(variable) != null ? variable : "the file " + file)
                            + " has more than one line; expected the secret alone");
        }
        return secret;
    }

    /** Like {@link #secretIn}, but the secret may have several lines. */
    @Nullable
    String secretText(String variable, String file) {
        var value = variable(variable);
        if (value != null) {
            used.put(variable, Setting.ofSecret(variable));
            return value;
        }
        var path = pathOrNull(file, "the file of a secret");
        if (path == null) {
            return null;
        }
        var secret = content(path).strip();
        if (secret.isEmpty()) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION, "the file " + path.toAbsolutePath() + " is empty; expected a secret");
        }
        return secret;
    }

    /** Returns a variable that overrides a key and records its use, or returns null if it is unset or blank. */
    @Nullable
    String variable(String name, String key) {
        var value = variable(name);
        if (value != null) {
            used.put(key, Setting.ofVariable(key, name, value));
        }
        return value;
    }

    /** Returns an environment variable, or null if it is unset or blank. */
    @Nullable
    String variable(String name) {
        var value = environment.get(name);
        if (value == null || value.isBlank()) {
            return null;
        }
        var stripped = value.strip();
        if (Quotes.around(stripped)) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    name + " has quotes around its value, which would belong to it; leave them out (docker's --env-file"
                            + " takes them as they are)");
        }
        return stripped;
    }

    /** Returns the names of a section's entries, sorted because the configuration does not preserve their order. */
    static SortedSet<String> names(Config section) {
        return new TreeSet<>(section.root().keySet());
    }

    /** Returns the text of a file. */
    static String content(Path file) {
        try {
            return SavedText.of(file);
        } catch (NoSuchFileException e) {
            throw new KontorException(Code.INVALID_CONFIGURATION, "there is no file " + file.toAbsolutePath(), e);
        } catch (IOException e) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION, "the file " + file.toAbsolutePath() + " cannot be read: " + e, e);
        }
    }
}

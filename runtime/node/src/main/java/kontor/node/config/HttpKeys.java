package kontor.node.config;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * Reads the callers' keys: {@code name=key} pairs, separated by commas or line breaks, from {@code KONTOR_HTTP_KEYS} or
 * {@code http.keys-file}. A {@code #} at the start of a line or after a space begins a comment.
 */
final class HttpKeys {
    private static final Pattern COMMENT = Pattern.compile("(^|\\s)#.*");
    /** The characters that are valid in a header; a key with any others could never authenticate. */
    private static final Pattern KEY = Pattern.compile("[ -~]*");

    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_].*");

    private HttpKeys() {}

    /** Returns the keys by name; empty if neither the variable nor the file is set. */
    static Map<String, String> read(ConfigSource source) {
        var variable = source.contentVariableOf("http.keys-file");
        var given = source.variable(variable, "http.keys-file");
        if (given != null) {
            return required(keys(given, variable), variable);
        }
        var file = ConfigSource.pathOrNull(source.text("http.keys-file"), "http.keys-file");
        if (file == null) {
            return Map.of();
        }
        var name = "the file " + file.toAbsolutePath() + " (http.keys-file)";
        return required(keys(ConfigSource.content(file), name), name);
    }

    // An operator who removes the last key would otherwise open the node without noticing.
    private static Map<String, String> required(Map<String, String> keys, String where) {
        if (keys.isEmpty()) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    where + " has no key, and without keys everybody on this machine may do everything; give one as"
                            + " name=key, or leave the setting out");
        }
        return keys;
    }

    private static Map<String, String> keys(String text, String where) {
        var keys = new LinkedHashMap<String, String>();
        int number = 0;
        for (var line : text.lines().toList()) {
            number++;
            for (var pair : COMMENT.matcher(line).replaceFirst("").split(",")) {
                if (!pair.isBlank() && !pair.strip().startsWith("#")) {
                    add(keys, pair, where + ", line " + number);
                }
            }
        }
        return keys;
    }

    // The error messages are logged, so they must not contain a key.
    private static void add(Map<String, String> keys, String pair, String where) {
        var at = pair.indexOf('=');
        var name = pair.substring(0, Math.max(at, 0)).strip();
        if (!NAME.matcher(name).matches()) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    where + ": "
                            + (name.isEmpty() ? "a key has no name" : "'" + name + "' is not a valid name")
                            + "; expected name=key, and # before a comment");
        }
        var key = pair.substring(at + 1).strip();
        if (!KEY.matcher(key).matches() || Quotes.around(key)) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    where + ": the key of '" + name
                            + "' has quotes or a non-ASCII character; generate one with: openssl rand -hex 32");
        }
        keys.put(name, key);
    }
}

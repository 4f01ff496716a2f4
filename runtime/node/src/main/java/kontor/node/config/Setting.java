package kontor.node.config;

import java.util.regex.Pattern;
import kontor.connectors.sql.JdbcUrl;

/**
 * A value that overrides a default.
 *
 * @param key the configuration key, or the variable's name if there is no key
 * @param value the value, or a placeholder for a secret
 * @param origin the location in the file, the variable or the option that set it
 */
public record Setting(String key, String value, String origin) {
    private static final String HIDDEN = "a secret";
    private static final Pattern SECRET = Pattern.compile(".*_(KEYS?|PASSWORD|SECRET|TOKEN)");

    public Setting {
        value = shown(key, value);
    }

    /** Returns a value without the password that the URL of a database may have. */
    static String shown(String key, String value) {
        var isUrl = (key.startsWith("sql.") && key.endsWith(".url")) || key.endsWith("postgres.url");
        return isUrl ? new JdbcUrl(value).toString() : value;
    }

    /** Returns the setting for a variable that overrides a key. */
    static Setting ofVariable(String key, String variable, String value) {
        return new Setting(key, SECRET.matcher(variable).matches() ? HIDDEN : value, variable);
    }

    /** Returns the setting for a variable that holds a secret. */
    static Setting ofSecret(String variable) {
        return new Setting(variable, HIDDEN, variable);
    }
}

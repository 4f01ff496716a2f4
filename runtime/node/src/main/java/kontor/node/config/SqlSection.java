package kontor.node.config;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigValueFactory;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.connectors.sql.JdbcUrl;
import kontor.connectors.sql.SqlSettings;
import kontor.connectors.sql.SqlSettings.Isolation;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Reads each entry of {@code sql}. The variable {@code KONTOR_SQL_NAME_URL} alone makes one, too. */
final class SqlSection {
    private static final Pattern URL_VARIABLE = Pattern.compile(
            Objects.requireNonNull(Declaration.OF_NODE.ofEntries("sql").get("url"))
                    .variable()
                    .replace(Declaration.NAME, "([A-Z0-9_]+)"));
    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_]\\w*");
    private static final Pattern TABLE = Pattern.compile(IDENTIFIER + "(\\." + IDENTIFIER + "){0,2}");

    private final ConfigSource entry;

    private SqlSection(ConfigSource entry) {
        this.entry = entry;
    }

    static Map<String, SqlSettings> read(ConfigSource source) {
        var all = new TreeMap<String, SqlSettings>();
        Stream.concat(source.entries("sql").stream(), inVariables(source).stream())
                .forEach(entry -> all.put(entry.name(), new SqlSection(entry).settings(source.duration("retention"))));
        return all;
    }

    /** Returns the entries that only their variable makes. */
    static List<ConfigSource> inVariables(ConfigSource source) {
        var ofFile = source.entries("sql").stream()
                .map(entry -> entry.variableOf("url"))
                .toList();
        var entries = new TreeMap<String, Map<String, String>>();
        for (var variable : source.environment().keySet()) {
            var url = URL_VARIABLE.matcher(variable);
            if (url.matches() && !ofFile.contains(variable) && source.variable(variable) != null) {
                entries.put(url.group(1).toLowerCase(Locale.ROOT).replace('_', '-'), Map.of());
            }
        }
        return source.entries("sql", ConfigValueFactory.fromMap(entries).toConfig());
    }

    private SqlSettings settings(Duration retention) {
        var usual = SqlSettings.of(entry.name(), url(), retention);
        var keep = duration("keep", usual.keep());
        if (keep.compareTo(retention) < 0) {
            throw refused("keep", "is less than kontor.retention, so a retried run could write twice; raise it");
        }
        var table = text("table");
        if (!TABLE.matcher(table).matches()) {
            throw refused("table", "is '" + table + "'; expected a name without quotes, such as audit.kontor_steps");
        }
        if (!IDENTIFIER.matcher(entry.contentVariableOf("password-file")).matches()) {
            // Not quoted: it may be the password itself.
            throw refused("password-variable", "is not a name; write one such as BOOKS_PASSWORD, without $");
        }
        return new SqlSettings(
                entry.name(),
                usual.url(),
                text("user"),
                this::password,
                poolSize(usual.poolSize()),
                duration("connect-timeout", usual.connectTimeout()),
                duration("timeout", usual.timeout()),
                isolation(),
                table,
                keep);
    }

    private JdbcUrl url() {
        var text = text("url");
        var url = new JdbcUrl(text);
        if (!text.startsWith("jdbc:")) {
            throw refused(
                    "url",
                    (text.isEmpty() ? "is missing" : "is '" + url + "'")
                            + "; expected a JDBC URL in quotes, such as \"jdbc:postgresql://localhost:5432/books\"");
        }
        return url;
    }

    private String password() {
        String password;
        try {
            password = entry.secret("password-file");
        } catch (KontorException e) {
            throw refused("password-file", "cannot be read: " + e.getMessage());
        }
        if (password == null && !text("password-variable").isEmpty()) {
            throw refused("password-variable", "names a variable that is not set");
        }
        return Objects.requireNonNullElse(password, "");
    }

    private int poolSize(int usual) {
        var given = entry.has("pool-size") ? text("pool-size") : Integer.toString(usual);
        if (!given.matches("[1-9]\\d{0,3}")) {
            throw refused("pool-size", "is '" + given + "'; expected a number of connections from 1, such as 10");
        }
        return Integer.parseInt(given);
    }

    private @Nullable Isolation isolation() {
        var given = text("isolation").replaceAll("[- ]", "_");
        return given.isEmpty() ? null : ConfigSource.oneOf(given, path("isolation"), Isolation.class);
    }

    private Duration duration(String key, Duration usual) {
        var given = text(key);
        if (given.isEmpty()) {
            return usual;
        }
        try {
            if (!given.matches("[\\d.]+") && entry.duration(key).toMillis() > 0) {
                return entry.duration(key);
            }
        } catch (ConfigException e) {
            // Reported below.
        }
        throw refused(key, "is '" + given + "'; expected a time above 0 with its unit, such as 30 seconds");
    }

    private String text(String key) {
        return entry.text(key).strip();
    }

    private String path(String key) {
        return "kontor.sql." + entry.name() + "." + key;
    }

    private KontorException refused(String key, String problem) {
        return new KontorException(Code.INVALID_CONFIGURATION, path(key) + " " + problem);
    }
}

package kontor.node.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
    static final String SQL = "sql";

    /** The keys of an entry. */
    static final Set<String> KEYS = Set.of(
            "url",
            "user",
            "password-file",
            "password-variable",
            "pool-size",
            "connect-timeout",
            "timeout",
            "isolation",
            "table",
            "keep");

    private static final Pattern URL_VARIABLE = Pattern.compile("KONTOR_SQL_([A-Z0-9_]+)_URL");
    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_]\\w*");
    private static final Pattern TABLE = Pattern.compile(IDENTIFIER + "(\\." + IDENTIFIER + "){0,2}");

    private final ConfigSource source;
    private final String name;
    private final Config entry;

    private SqlSection(ConfigSource source, String name) {
        var path = ConfigUtil.joinPath(SQL, name);
        this.source = source;
        this.name = name;
        this.entry = source.config().hasPath(path) ? source.config().getConfig(path) : ConfigFactory.empty();
    }

    static Map<String, SqlSettings> read(ConfigSource source) {
        var all = new TreeMap<String, SqlSettings>();
        sections(source).forEach(section -> all.put(section.name, section.settings()));
        return all;
    }

    /** Returns the variables that the data sources read. */
    static List<String> variables(Config config, Map<String, String> environment) {
        return sections(new ConfigSource(config, environment, Map.of()))
                .flatMap(one -> Stream.of(one.variable("URL"), one.variable("USER"), one.passwordVariable()))
                .toList();
    }

    private static Stream<SqlSection> sections(ConfigSource source) {
        var inFile = ConfigSource.names(source.config().getConfig(SQL)).stream()
                .map(name -> new SqlSection(source, name))
                .toList();
        var inVariables = source.environment().keySet().stream()
                .filter(one ->
                        inFile.stream().noneMatch(known -> known.variable("URL").equals(one)))
                .map(URL_VARIABLE::matcher)
                .filter(one -> one.matches() && source.variable(one.group()) != null)
                .map(one -> new SqlSection(
                        source, one.group(1).toLowerCase(Locale.ROOT).replace('_', '-')));
        return Stream.concat(inFile.stream(), inVariables);
    }

    private SqlSettings settings() {
        var retention = source.config().getDuration("retention");
        var usual = SqlSettings.of(name, url(), retention);
        var keep = duration("keep", usual.keep());
        if (keep.compareTo(retention) < 0) {
            throw refused("keep", "is less than kontor.retention, so a retried run could write twice; raise it");
        }
        var table = text("table", usual.table());
        if (!TABLE.matcher(table).matches()) {
            throw refused("table", "is '" + table + "'; expected a name without quotes, such as audit.kontor_steps");
        }
        if (!IDENTIFIER.matcher(passwordVariable()).matches()) {
            // Not quoted: it may be the password itself.
            throw refused("password-variable", "is not a name; write one such as BOOKS_PASSWORD, without $");
        }
        return new SqlSettings(
                name,
                usual.url(),
                overridden("user"),
                this::password,
                poolSize(usual.poolSize()),
                duration("connect-timeout", usual.connectTimeout()),
                duration("timeout", usual.timeout()),
                isolation(),
                table,
                keep);
    }

    private JdbcUrl url() {
        var text = overridden("url");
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
            password = source.secretIn(passwordVariable(), text("password-file", ""));
        } catch (KontorException e) {
            throw refused("password-file", "cannot be read: " + e.getMessage());
        }
        if (password == null && !text("password-variable", "").isEmpty()) {
            throw refused("password-variable", "names a variable that is not set");
        }
        return Objects.requireNonNullElse(password, "");
    }

    private int poolSize(int usual) {
        var given = text("pool-size", Integer.toString(usual));
        if (!given.matches("[1-9]\\d{0,3}")) {
            throw refused("pool-size", "is '" + given + "'; expected a number of connections from 1, such as 10");
        }
        return Integer.parseInt(given);
    }

    private @Nullable Isolation isolation() {
        var given = text("isolation", "").replaceAll("[- ]", "_");
        return given.isEmpty() ? null : ConfigSource.oneOf(given, path("isolation"), Isolation.class);
    }

    private Duration duration(String key, Duration usual) {
        var given = text(key, "");
        if (given.isEmpty()) {
            return usual;
        }
        try {
            if (!given.matches("[\\d.]+") && entry.getDuration(key).toMillis() > 0) {
                return entry.getDuration(key);
            }
        } catch (ConfigException e) {
            // Reported below.
        }
        throw refused(key, "is '" + given + "'; expected a time above 0 with its unit, such as 30 seconds");
    }

    private String overridden(String key) {
        var value = source.variable(variable(key.toUpperCase(Locale.ROOT)), SQL + "." + name + "." + key);
        return value == null ? text(key, "") : value;
    }

    private String passwordVariable() {
        var named = text("password-variable", "");
        return named.isEmpty() ? variable("PASSWORD") : named;
    }

    private String variable(String key) {
        return "KONTOR_SQL_" + name.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_") + "_" + key;
    }

    private String text(String key, String usual) {
        return entry.hasPath(key) ? entry.getString(key).strip() : usual;
    }

    private String path(String key) {
        return "kontor." + SQL + "." + name + "." + key;
    }

    private KontorException refused(String key, String problem) {
        return new KontorException(Code.INVALID_CONFIGURATION, path(key) + " " + problem);
    }
}

package kontor.connectors.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.kernel.sql.Dialect;

/** The address of a database. It is printed without the passwords in it. */
public final class JdbcUrl {
    private static final String NAME = "(?<name>[\\w.-]*(?:password|pwd|secret|token)[\\w.-]*)";

    /** {@code ?password=…&}, as PostgreSQL, MySQL and SQLite have it. */
    private static final Pattern IN_QUERY = pattern("(?<=[?&])" + NAME + "=(?<value>[^&]*)");

    /** {@code //user:password@host}. */
    private static final Pattern BEFORE_HOST = pattern("(?<=//)(?<user>[^/:@;?]*):(?!\\d+[/;?,])(?<value>.*)@");

    private static final List<Pattern> PLACES = List.of(
            IN_QUERY,
            // SQL Server, H2 and Db2; MySQL's hosts in brackets.
            pattern("(?<=[;:])" + NAME + "\\s*=\\s*(?<value>\\{(?:[^}]|}})*}|[^;]*)"),
            pattern("(?<=[(,])" + NAME + "=(?<value>[^,)]*)"),
            BEFORE_HOST,
            pattern("jdbc:oracle:\\w+:[^/@]*/(?<value>\"[^\"]*\"|[^@]+)@"));

    private static final Pattern IN_MEMORY =
            pattern(":h2:(nio)?mem(fs|lzf)?:|:sqlite:($|\\?)|:memory:|[?&]mode=memory");

    private final String text;

    public JdbcUrl(String text) {
        this.text = text;
    }

    private static Pattern pattern(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
    }

    Dialect dialect() {
        return Dialect.of(text);
    }

    /** Whether the database has no file, and so ends with its connections. */
    public boolean isInMemory() {
        return isInProcess() && IN_MEMORY.matcher(text).find();
    }

    boolean isEmbeddedH2() {
        return dialect() == Dialect.H2 && isInProcess();
    }

    /** Whether the database runs inside the node's process. */
    boolean isInProcess() {
        return dialect() == Dialect.SQLITE
                || (dialect() == Dialect.H2 && !text.toLowerCase(Locale.ROOT).matches(".*:h2:(tcp|ssl):.*"));
    }

    /** Returns the passwords in the URL, as written and as a driver reads them. */
    List<String> passwords() {
        return PLACES.stream()
                .flatMap(place -> place.matcher(text).results())
                .map(found -> found.group("value"))
                .flatMap(value -> Stream.of(value, decoded(value), value.replaceAll("^[{\"]|[}\"]$", "")))
                .filter(value -> !value.isEmpty())
                .distinct()
                .toList();
    }

    /**
     * Returns the URL for the driver. PostgreSQL's logs one that it cannot parse, so the passwords move to the
     * properties.
     */
    String forDriver(Properties properties) {
        if (!text.startsWith("jdbc:postgresql:")) {
            return text;
        }
        var rest = IN_QUERY.matcher(text).replaceAll(found -> {
            properties.putIfAbsent(found.group("name"), decoded(found.group("value")));
            return "";
        });
        return BEFORE_HOST.matcher(rest).replaceFirst(found -> {
            properties.putIfAbsent("user", decoded(found.group("user").replace("+", "%2B")));
            properties.putIfAbsent("password", decoded(found.group("value").replace("+", "%2B")));
            return "";
        });
    }

    private static String decoded(String value) {
        try {
            return URLDecoder.decode(value, UTF_8);
        } catch (IllegalArgumentException e) {
            return value;
        }
    }

    @Override
    public String toString() {
        var shown = text;
        for (var place : PLACES) {
            var before = shown;
            shown = place.matcher(before)
                    .replaceAll(found -> Matcher.quoteReplacement(before.substring(found.start(), found.start("value"))
                            + "***" + before.substring(found.end("value"), found.end())));
        }
        return shown;
    }
}

package kontor.store.postgres;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The address of a database, as JDBC or libpq write it. Neither {@link #toString} nor a refusal has the password.
 *
 * @param hosts each as {@code host:port}
 * @param parameters the driver's, with {@code user} and {@code password}
 * @param password gives the current password if the parameters have none
 */
record PostgresUrl(
        List<String> hosts,
        String database,
        Map<String, String> parameters,
        @Nullable Supplier<String> password) {
    private static final int PORT = 5432;
    private static final Pattern SCHEME = Pattern.compile("(?i)(jdbc:)?postgres(?:ql)?://");
    private static final Pattern HOST = Pattern.compile("([\\w.-]+|\\[[\\w:.%]+])(?::(\\d{1,5}))?");
    private static final Pattern REST = Pattern.compile("([^/?]*)(?:/([^?]*))?(?:\\?(.*))?");
    private static final List<String> SSL_MODES =
            List.of("disable", "allow", "prefer", "require", "verify-ca", "verify-full");
    private static final Map<String, String> LIBPQ = Map.of(
            "application_name", "ApplicationName",
            "connect_timeout", "connectTimeout",
            "channel_binding", "channelBinding");

    /** Reads a URL. The password is used if the URL has none. Refused with KON-1001. */
    static PostgresUrl parse(String text, @Nullable String password) {
        return rotating(text, password == null ? null : () -> password);
    }

    /** Like {@link #parse}, with a password that may change. */
    static PostgresUrl rotating(String text, @Nullable Supplier<String> password) {
        var url = text.strip().replaceAll("^([\"'])(.*)\\1$", "$2");
        var scheme = SCHEME.matcher(url);
        if (!scheme.lookingAt()) {
            throw invalid(url.isEmpty() ? "is not set" : "does not begin with postgres:// or jdbc:postgresql://");
        }
        var parameters = new HashMap<String, String>();
        var parts = REST.matcher(afterLogin(url.substring(scheme.end()), parameters));
        if (!parts.matches()) {
            throw invalid("has a line break");
        }
        var hosts = Arrays.stream(parts.group(1).split(",", -1))
                .map(PostgresUrl::host)
                .toList();
        if (parts.group(3) != null) {
            readQuery(parts.group(3), scheme.group(1) != null, parameters);
        }
        if (parts.group(2) == null || parts.group(2).isEmpty()) {
            throw invalid("names no database");
        }
        return new PostgresUrl(hosts, decoded(parts.group(2), false), Map.copyOf(parameters), password);
    }

    // People paste passwords with @, / and ? as they are, so the login ends at the last @ that is in no parameter.
    private static String afterLogin(String rest, Map<String, String> parameters) {
        int at = rest.replaceFirst("\\?\\w+=.*", "").lastIndexOf('@');
        if (at >= 0) {
            var login = rest.substring(0, at).split(":", 2);
            parameters.put("user", decoded(login[0], false));
            if (login.length > 1) {
                parameters.put("password", decoded(login[1], false));
            }
        }
        return rest.substring(at + 1);
    }

    private static String host(String text) {
        var host = HOST.matcher(text);
        int port = !host.matches() ? 0 : host.group(2) == null ? PORT : Integer.parseInt(host.group(2));
        if (port < 1 || port > 65_535) {
            throw invalid("has no valid host and port");
        }
        return host.group(1) + ":" + port;
    }

    private static void readQuery(String query, boolean isJdbc, Map<String, String> parameters) {
        for (var pair : query.split("&", -1)) {
            var parts = pair.split("=", 2);
            if (!pair.isEmpty()) {
                parameters.put(
                        LIBPQ.getOrDefault(parts[0], parts[0]), parts.length > 1 ? decoded(parts[1], isJdbc) : "");
            }
        }
        if (!SSL_MODES.contains(parameters.getOrDefault("sslmode", "prefer").toLowerCase(Locale.ROOT))) {
            throw invalid("has an sslmode that is none of " + String.join(", ", SSL_MODES));
        }
        // The word by which libpq asks for the system's authorities.
        if (parameters.remove("sslrootcert", "system")) {
            parameters.put("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
            parameters.putIfAbsent("sslmode", "verify-full");
        }
        parameters.remove("sslrootcert", "");
        // With a root certificate, libpq's require checks the authority. The driver's would accept any server.
        if ("require".equalsIgnoreCase(parameters.get("sslmode"))
                && (parameters.containsKey("sslrootcert") || Files.exists(usualAuthority()))) {
            parameters.put("sslmode", "verify-ca");
        }
    }

    /** Returns the root certificate that libpq and the driver use if the URL names none. */
    private static Path usualAuthority() {
        return Path.of(System.getProperty("user.home"), ".postgresql", "root.crt");
    }

    private static String decoded(String text, boolean plusIsSpace) {
        try {
            return URLDecoder.decode(plusIsSpace ? text : text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw invalid("has a % that is not followed by two hexadecimal digits (write % as %25)");
        }
    }

    private static KontorException invalid(String problem) {
        return new KontorException(
                Code.INVALID_CONFIGURATION,
                "KONTOR_POSTGRES_URL or store.postgres.url " + problem
                        + "; expected a URL such as postgres://user:password@host:5432/database");
    }

    /** Returns the driver's URL, without the {@link #properties}. */
    String jdbc() {
        return "jdbc:postgresql://" + String.join(",", hosts) + "/"
                + URLEncoder.encode(database, StandardCharsets.UTF_8);
    }

    /** Returns the driver's parameters for one new connection. */
    Properties properties() {
        var properties = new Properties();
        properties.putAll(parameters);
        if (password != null && !parameters.containsKey("password")) {
            properties.put("password", password.get());
        }
        return properties;
    }

    String user() {
        return parameters.getOrDefault("user", System.getProperty("user.name"));
    }

    /** Whether the driver refuses a connection without TLS. */
    boolean requiresTls() {
        var mode = parameters.get("sslmode");
        return mode == null
                ? List.of("", "true").contains(parameters.getOrDefault("ssl", "false"))
                : SSL_MODES.indexOf(mode.toLowerCase(Locale.ROOT)) >= SSL_MODES.indexOf("require");
    }

    @Override
    public String toString() {
        return "postgres://" + String.join(",", hosts) + "/" + database;
    }
}

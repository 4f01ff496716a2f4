package kontor.store.place;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.StoreOptions;
import org.jspecify.annotations.Nullable;

/**
 * The keys of {@code backup.s3} or {@code files.s3}. The variables of AWS fill those that are empty: they may be set for the business's own use.
 *
 * @param keys the beginning of the keys of their section, for messages
 * @param endpoint null for Amazon's
 * @param pathStyle whether the bucket is named in the path of a request, and not in its host
 * @param accessKey null for the role of the machine
 */
record S3Settings(
        String keys,
        @Nullable URI endpoint,
        String region,
        boolean pathStyle,
        @Nullable AccessKey accessKey,
        Duration timeout) {
    /** The region of servers that have none. */
    private static final String USUAL_REGION = "us-east-1";

    enum Addressing {
        AUTO,
        PATH,
        HOST
    }

    record AccessKey(String id, String secret, @Nullable String sessionToken) {
        @Override
        public String toString() {
            return id;
        }
    }

    /**
     * The values of one section.
     *
     * @param keys the beginning of its keys, for messages
     */
    private record Given(
            String keys,
            String endpoint,
            String region,
            Addressing addressing,
            Duration timeout,
            String accessKey,
            @Nullable String secret,
            boolean machineRole) {}

    static S3Settings ofBackup(StoreOptions source) {
        return read(
                source,
                new Given(
                        "backup.s3.",
                        source.text("backup.s3.endpoint"),
                        source.text("backup.s3.region"),
                        source.choice("backup.s3.addressing", Addressing.class),
                        source.duration("backup.s3.timeout"),
                        source.text("backup.s3.access-key"),
                        source.secret("backup.s3.secret-key-file"),
                        source.flag("backup.s3.machine-role")));
    }

    static S3Settings ofFiles(StoreOptions source) {
        return read(
                source,
                new Given(
                        "files.s3.",
                        source.text("files.s3.endpoint"),
                        source.text("files.s3.region"),
                        source.choice("files.s3.addressing", Addressing.class),
                        source.duration("files.s3.timeout"),
                        source.text("files.s3.access-key"),
                        source.secret("files.s3.secret-key-file"),
                        source.flag("files.s3.machine-role")));
    }

    private static S3Settings read(StoreOptions source, Given given) {
        var keys = given.keys;
        var endpoint = endpoint(keys, first(source, given.endpoint, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL"));
        var region = first(source, given.region, "AWS_REGION", "AWS_DEFAULT_REGION");
        var addressing = given.addressing;
        var timeout = given.timeout;
        if (timeout.toMillis() < 1 || timeout.toHours() > 0) {
            throw invalid(
                    keys + "timeout is " + timeout.toMillis() + " ms; expected more than 0 and less than an hour");
        }
        if (region != null && !region.matches("[a-zA-Z0-9-]+")) {
            throw invalid(keys + "region or AWS_REGION is '" + region + "'; expected a name such as eu-central-1");
        }
        return new S3Settings(
                keys,
                endpoint,
                Objects.requireNonNullElse(region, USUAL_REGION),
                addressing == Addressing.AUTO ? endpoint != null : addressing == Addressing.PATH,
                accessKey(source, given),
                timeout);
    }

    private static @Nullable String first(StoreOptions source, String configured, String... variables) {
        return configured.isBlank()
                ? Stream.of(variables)
                        .map(source::variable)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null)
                : configured.strip();
    }

    private static @Nullable URI endpoint(String keys, @Nullable String text) {
        if (text == null) {
            return null;
        }
        try {
            var url = new URI(text.replaceFirst("/+$", ""));
            if (text.matches("https?://[^@?#]+") && url.getHost() != null) {
                return url;
            }
        } catch (URISyntaxException e) {
            // Reported below.
        }
        throw invalid(keys + "endpoint or AWS_ENDPOINT_URL is '" + Places.withoutSecrets(text)
                + "'; expected a URL without credentials, such as https://s3.example.com");
    }

    private static @Nullable AccessKey accessKey(StoreOptions source, Given given) {
        var keys = given.keys;
        var id = given.accessKey.strip();
        var secret = given.secret;
        if (!id.isEmpty() || secret != null) {
            if (id.isEmpty() || secret == null) {
                throw invalid(
                        "only one of " + keys + "access-key and " + keys + "secret-key-file is set; expected both");
            }
            return new AccessKey(id, secret, null);
        }
        if (!given.machineRole) {
            return accessKeyOfAws(source, keys);
        }
        // Without an address for the container's role, the library would take that of the machine beneath the pod.
        if (source.variable("AWS_WEB_IDENTITY_TOKEN_FILE") != null
                && first(source, "", "AWS_CONTAINER_CREDENTIALS_FULL_URI", "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI")
                        == null) {
            throw invalid(
                    keys + "machine-role is true and AWS_WEB_IDENTITY_TOKEN_FILE is set, but web identity (IRSA) is not"
                            + " supported. Use EKS Pod Identity, or set " + keys + "access-key and " + keys
                            + "secret-key-file; to use the role of the machine itself, unset the variable");
        }
        return null;
    }

    private static AccessKey accessKeyOfAws(StoreOptions source, String keys) {
        var id = source.variable("AWS_ACCESS_KEY_ID");
        var secret = source.variable("AWS_SECRET_ACCESS_KEY");
        if (id == null || secret == null) {
            throw invalid("S3 storage needs credentials: set both AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or "
                    + keys + "access-key and " + keys + "secret-key-file, or " + keys + "machine-role = true"
                    + (source.variable("AWS_WEB_IDENTITY_TOKEN_FILE") == null
                            ? ""
                            : ". AWS_WEB_IDENTITY_TOKEN_FILE is set, but web identity (IRSA) is not supported"));
        }
        return new AccessKey(id, secret, source.variable("AWS_SESSION_TOKEN"));
    }

    private static KontorException invalid(String problem) {
        return new KontorException(Code.INVALID_CONFIGURATION, problem);
    }

    /** Names the server for a person. */
    String server() {
        return endpoint == null ? "Amazon S3 in " + region : endpoint.toString();
    }
}

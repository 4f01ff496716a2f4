package kontor.store.place;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.StoreOptions;
import org.jspecify.annotations.Nullable;

/** Opens places by their addresses. Opening checks the address and the settings (KON-1001), and does not touch the place. */
public final class Places {
    /** Matches the beginning of a URL, and text that a shell would have expanded. */
    private static final Pattern NO_FOLDER = Pattern.compile("[a-zA-Z]\\w+:/|~|\\$");

    private static final Pattern S3 = Pattern.compile("s3://([a-zA-Z0-9][\\w.-]*)(?:/([^?#]*?))?/*");

    /** The meaning of {@link Place#keepsVersions}, after the address of a place. */
    public static final String VERSIONING =
            " has versioning, so what is replaced or deleted there still takes up space";

    /** The remedy for {@link #VERSIONING}. */
    public static final String VERSIONING_ADVICE =
            "make sure that a lifecycle rule expires the noncurrent versions and delete markers of the whole path, and that"
                    + " erasures may use s3:ListBucketVersions and s3:DeleteObjectVersion";

    private Places() {}

    /** Returns the place that {@code backup.to} names, if it names one. */
    public static Optional<Place> ofBackup(StoreOptions source) {
        var address = source.text("backup.to");
        return address.isBlank() ? Optional.empty() : Optional.of(open(address, source));
    }

    /** Returns the place at an address. */
    public static Place open(String address, StoreOptions source) {
        return open(address, "the backup destination", () -> S3Settings.ofBackup(source));
    }

    /** Returns the place of the files at an address, with the keys of {@code files.s3}. */
    public static Place ofFiles(String address, StoreOptions source) {
        return open(address, "kontor.files.place", () -> S3Settings.ofFiles(source));
    }

    private static Place open(String address, String title, Supplier<S3Settings> settings) {
        var text = address.strip();
        var s3 = S3.matcher(text);
        if (s3.matches()) {
            var path = Objects.requireNonNullElse(s3.group(2), "");
            if (path.isEmpty() || Names.isValid(path)) {
                return S3Place.of(s3.group(1), path, settings.get());
            }
        }
        if (text.isEmpty() || NO_FOLDER.matcher(text).lookingAt()) {
            throw invalid(text, title);
        }
        try {
            return folder(Path.of(text));
        } catch (InvalidPathException e) {
            throw invalid(text, title);
        }
    }

    /** Returns the place in a folder, which its first write creates. */
    public static Place folder(Path folder) {
        return new FolderPlace(folder);
    }

    private static KontorException invalid(String address, String title) {
        return new KontorException(
                Code.INVALID_CONFIGURATION,
                title + " is '"
                        + withoutSecrets(address)
                        + "'; expected the path of a folder, such as /backups/kontor, or s3://BUCKET/PATH with letters, digits, - and _");
    }

    static String withoutSecrets(String url) {
        return url.replaceFirst("^(\\w+://)?[^/]*:.*@", "$1…@").replaceFirst("\\?.*", "?…");
    }

    static KontorException away(String address, String problem, @Nullable Throwable cause) {
        return new KontorException(Code.PLACE_AWAY, address + " cannot be used: " + problem, cause);
    }
}

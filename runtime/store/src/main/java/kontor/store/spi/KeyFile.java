package kontor.store.spi;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A key, tombstone or link in a {@link KeyStorage}. It never changes, and has the same path in a key folder and in a backup.
 *
 * @param name the name of the key
 * @param message for a link, the key that is destroyed with the first; otherwise empty
 */
public record KeyFile(Kind kind, String name, String message) {
    /** The first characters of all names. One such slice is in memory at a time. */
    public static final List<String> SLICES = List.of("0123456789abcdef".split("", 0));

    private static final Pattern PATH = Pattern.compile("../([0-9a-f]{32})\\.[a-z]+(?:/([0-9a-f]{32}))?");

    /** The kinds of files. */
    public enum Kind {
        KEY(".key"),
        TOMBSTONE(".forgotten"),
        LINK(".messages/");

        private final String suffix;

        Kind(String suffix) {
            this.suffix = suffix;
        }
    }

    public static KeyFile key(String name) {
        return new KeyFile(Kind.KEY, name, "");
    }

    public static KeyFile tombstone(String name) {
        return new KeyFile(Kind.TOMBSTONE, name, "");
    }

    /** With an empty {@code message}, returns the folder of a person's links. */
    public static KeyFile link(String person, String message) {
        return new KeyFile(Kind.LINK, person, message);
    }

    /** Returns the file at a path, unless it is something else, such as a file that is being written. */
    public static Optional<KeyFile> at(String path) {
        var parts = PATH.matcher(path);
        if (!parts.matches()) {
            return Optional.empty();
        }
        var name = parts.group(1);
        var file = parts.group(2) != null
                ? link(name, parts.group(2))
                : path.endsWith(Kind.KEY.suffix) ? key(name) : tombstone(name);
        return Optional.of(file).filter(one -> one.path().equals(path));
    }

    public static boolean isFolderOfLinks(String path) {
        return (path + "/").endsWith(Kind.LINK.suffix);
    }

    public String path() {
        return name.substring(0, 2) + "/" + name + kind.suffix + message;
    }
}

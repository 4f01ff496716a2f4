package kontor.store.personal;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A file of a key folder other than its {@link RootKeys}. It never changes, and has the same path in a backup.
 *
 * @param name the name of the key
 * @param message for a link, the key that is destroyed with the first; otherwise empty
 */
record KeyFile(Kind kind, String name, String message) {
    private static final Pattern PATH = Pattern.compile("../([0-9a-f]{32})\\.[a-z]+(?:/([0-9a-f]{32}))?");

    enum Kind {
        KEY(".key"),
        TOMBSTONE(".forgotten"),
        LINK(".messages/");

        private final String suffix;

        Kind(String suffix) {
            this.suffix = suffix;
        }
    }

    static KeyFile key(String name) {
        return new KeyFile(Kind.KEY, name, "");
    }

    static KeyFile tombstone(String name) {
        return new KeyFile(Kind.TOMBSTONE, name, "");
    }

    /** With an empty {@code message}, returns the folder of a person's links. */
    static KeyFile link(String person, String message) {
        return new KeyFile(Kind.LINK, person, message);
    }

    /** Returns the file at a path, unless it is something else, such as a file that is being written. */
    static Optional<KeyFile> at(String path) {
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

    static boolean isFolderOfLinks(String path) {
        return (path + "/").endsWith(Kind.LINK.suffix);
    }

    String path() {
        return name.substring(0, 2) + "/" + name + kind.suffix + message;
    }
}

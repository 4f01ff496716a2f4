package kontor.store.place;

import java.util.regex.Pattern;

/** The names of items, which mean the same in every place and cannot lead out of it. */
final class Names {
    private static final Pattern PART = Pattern.compile("[\\w~=+:-][\\w.~=+:-]*");

    private Names() {}

    static boolean isValid(String name) {
        for (var part : name.split("/", -1)) {
            if (!PART.matcher(part).matches()) {
                return false;
            }
        }
        return true;
    }

    static String checked(String name) {
        if (!isValid(name)) {
            throw new IllegalArgumentException("'" + name + "' cannot name an item of a place");
        }
        return name;
    }

    /** Returns the name of a folder without its last slash. */
    static String folder(String prefix) {
        return checked(prefix.endsWith("/") ? prefix.substring(0, prefix.length() - 1) : prefix);
    }
}

package kontor.vocabulary;

import java.util.Locale;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;

/** Validates and derives names. */
final class WordNames {
    private static final Pattern WIRE = Pattern.compile("[A-Za-z0-9_-]+");
    private static final Pattern PACKAGES = Pattern.compile("\\b(?:[a-z_][A-Za-z0-9_]*\\.)+(?=[A-Z$])");

    private WordNames() {}

    /** Returns whether a name is valid as a noun's wire name. */
    static boolean isWireName(String name) {
        return WIRE.matcher(name).matches();
    }

    /** Returns whether a name is valid for a verb, both on the wire and as a Java field. */
    static boolean isVerbName(String name) {
        return isWireName(name) && SourceVersion.isName(name);
    }

    /**
     * Derives a verb from its payload record: {@code GenerateKey} gives {@code generateKey}, {@code APICalled} gives
     * {@code apiCalled}.
     */
    static String verbOf(String record) {
        var capitals = 0;
        while (capitals < record.length() && Character.isUpperCase(record.charAt(capitals))) {
            capitals++;
        }
        var startsNextWord =
                capitals > 1 && capitals < record.length() && Character.isLowerCase(record.charAt(capitals));
        var small = startsNextWord ? capitals - 1 : capitals;
        return record.substring(0, small).toLowerCase(Locale.ROOT) + record.substring(small);
    }

    /** Returns a type's name without packages. */
    static String brief(Object type) {
        return PACKAGES.matcher(type.toString()).replaceAll("");
    }
}

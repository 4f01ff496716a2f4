package kontor.node.dev;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.SourceVersion;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The Maven and Java names of a new project.
 *
 * @param artifact the artifact id, such as {@code my-business}
 * @param pack the package, such as {@code mybusiness}
 * @param type the business class, such as {@code MyBusiness}
 */
record ProjectNames(String artifact, String pack, String type) {
    /** The class names that the template's sources already use. */
    private static final Set<String> TAKEN =
            Set.of("Business", "Rule", "Order", "Mail", "Main", "Place", "Ship", "Do", "String");

    /** Derives the names from any text. The package is optional; an invalid one is refused with KON-1951. */
    static ProjectNames of(String name, @Nullable String pack) {
        var words = words(name);
        var type = Arrays.stream(words.split("-"))
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining());
        var own = TAKEN.contains(type) ? type + "Business" : type;
        return new ProjectNames(words.toLowerCase(Locale.ROOT), pack == null ? pack(words) : checked(pack), own);
    }

    /** Reduces a name to letters, digits and hyphens: {@code Müllers Café 2.0} becomes {@code Mullers-Cafe-2-0}. */
    private static String words(String name) {
        var plain = Normalizer.normalize(name.replace("ß", "ss"), Normalizer.Form.NFD)
                .replaceAll("\\p{M}", "")
                .replaceAll("[^A-Za-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        if (plain.isEmpty()) {
            return "my-business";
        }
        return Character.isDigit(plain.charAt(0)) ? "my-" + plain : plain;
    }

    private static String pack(String words) {
        var pack = words.replace("-", "").toLowerCase(Locale.ROOT);
        return SourceVersion.isName(pack) && !isReserved(pack) ? pack : "my" + pack;
    }

    private static String checked(String pack) {
        if (!SourceVersion.isName(pack) || isReserved(pack)) {
            throw new KontorException(
                    Code.INVALID_NEW_PROJECT,
                    "'" + pack + "' cannot be used as a package; give one such as com.example.orders");
        }
        return pack;
    }

    private static boolean isReserved(String pack) {
        return Set.of("java", "javax", "kontor").contains(pack.replaceFirst("\\..*", ""));
    }
}

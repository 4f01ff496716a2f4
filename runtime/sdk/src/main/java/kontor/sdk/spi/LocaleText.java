package kontor.sdk.spi;

import static java.util.Objects.requireNonNullElse;

import java.util.Locale;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/** Reads a locale in any {@link Spelling}, for a node and for the Java client. */
@ApiStatus.Internal
public final class LocaleText {
    private static final Pattern KEY = Pattern.compile("(?<language>[a-z]{0,8})(?<script>-[a-z]{4})?"
            + "(?:-(?<country>[a-z]{2}|[0-9]{3}))?(?<variants>(?:-[a-z0-9]{2,}){0,8})(?<extensions>-[a-z0-9]-.+)?");

    private LocaleText() {}

    /** Returns the locale with a {@linkplain Spelling#key key}. */
    public static Locale ofKey(String key) {
        var parts = KEY.matcher(key);
        if (!parts.matches()) {
            return byPosition(key);
        }
        var language = parts.group("language");
        var script = requireNonNullElse(parts.group("script"), "");
        var country = requireNonNullElse(parts.group("country"), "");
        var variants = parts.group("variants").toUpperCase(Locale.ROOT);
        var extensions = requireNonNullElse(parts.group("extensions"), "");
        if (script.isEmpty() && extensions.isEmpty()) {
            // What is too short for a variant is a country of three letters, as in en_USA.
            return country.isEmpty() && variants.matches("-.{2,3}(-.*)?")
                    ? byPosition(language + variants)
                    : Locale.of(
                            language, country, variants.replaceFirst("-", "").replace('-', '_'));
        }
        // After lvariant, Java also takes the variants that a tag does not allow.
        var marker = extensions.contains("-x-") ? "-lvariant" : "-x-lvariant";
        return Locale.forLanguageTag((language.isEmpty() ? "und" : language)
                + script
                + (country.isEmpty() ? "" : "-" + country)
                + extensions
                + (variants.isEmpty() ? "" : marker + variants));
    }

    /** Takes the parts of a text for the language, the country and the variant, as Jackson does. */
    public static Locale byPosition(String text) {
        var parts = text.split("[_-]", 3);
        return Locale.of(parts[0], parts.length > 1 ? parts[1] : "", parts.length > 2 ? parts[2] : "");
    }

    /** Returns the locale that a text means. */
    public static Locale read(String text) {
        return corrected(byPosition(text), text);
    }

    /** Returns Jackson's reading of a text wherever it is right, because it keeps the case of a variant. */
    public static Locale corrected(Locale read, String text) {
        var meant = ofKey(Spelling.LOCALE.key(text));
        var isRight = meant.getScript().equals(read.getScript())
                && meant.getExtensionKeys().equals(read.getExtensionKeys())
                && !text.contains("variant");
        // In the tag de-1996 a variant has the place of the country.
        var hasVariantAsCountry = text.indexOf('_') < 0
                && meant.getCountry().isEmpty()
                && !read.getCountry().isEmpty();
        return isRight && !hasVariantAsCountry ? read : meant;
    }
}

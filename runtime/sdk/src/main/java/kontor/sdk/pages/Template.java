package kontor.sdk.pages;

import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import kontor.sdk.spi.Run;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A text from a template, which is found and written like that of an email: {@code Template.of("receipt.html").with("order", order).render()}. For a
 * reader with the locale {@code de-CH}, the file is {@code receipt.de-CH.html}, {@code receipt.de.html} or {@code receipt.html}.
 *
 * @param file the name of a file in {@code templates}; values are escaped if it ends with {@code .html}
 * @param data the values that the template sees
 */
public record Template(String file, Map<String, @Nullable Object> data) {
    /** The connector that renders it. */
    @ApiStatus.Internal
    public static final String CONNECTOR = "templates";

    private static final String LOCALE = "readerLocale";

    /** Returns a template without values. */
    public static Template of(String file) {
        return new Template(file, Map.of());
    }

    /** Returns a copy with one more value. */
    public Template with(String name, @Nullable Object value) {
        var more = new LinkedHashMap<String, @Nullable Object>(data);
        more.put(name, value);
        return new Template(file, more);
    }

    /** Returns a copy for a reader's language, which also decides how money, days and times are written. A null locale means English. */
    public Template forReader(@Nullable Locale locale, ZoneId zone) {
        return with(LOCALE, locale == null ? null : locale.toLanguageTag()).with("readerZone", zone.getId());
    }

    /** Renders it, as a step. Refused if the file is missing (KON-4101), or uses a value that it was not given (KON-4102). */
    public String render() {
        return Run.current().call(CONNECTOR, "render", this, String.class);
    }

    @Nullable
    Locale locale() {
        return data.get(LOCALE) instanceof String tag ? Locale.forLanguageTag(tag) : null;
    }
}

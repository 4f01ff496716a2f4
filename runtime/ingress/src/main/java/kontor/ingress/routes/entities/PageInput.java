package kontor.ingress.routes.entities;

import io.helidon.http.HeaderNames;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kontor.ingress.http.Call;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Reads what a browser sends to the pages behind secret links. */
final class PageInput {
    private static final int MAX_FORM_BYTES = 64 * 1024;
    private static final Pattern TOKEN = Pattern.compile("[0-9a-f]{32}");
    private static final Pattern LANGUAGE = Pattern.compile("\\s*([A-Za-z]{2,3}(?:-[A-Za-z]{2})?)\\b");

    // Listing the locales takes a moment, which only pages should pay.
    private static final class Languages {
        static final Set<String> KNOWN =
                Locale.availableLocales().map(Locale::getLanguage).collect(Collectors.toUnmodifiableSet());
    }

    private PageInput() {}

    /** Returns null if the path has no token. Mail programs take the punctuation after a link for a part of it. */
    static @Nullable String token(Call call) {
        var token = TOKEN.matcher(call.variable("token"));
        return token.lookingAt() ? token.group() : null;
    }

    /** Returns the first language that the browser names; null if it names none that the JDK knows. */
    static @Nullable Locale language(Call call) {
        var first = LANGUAGE.matcher(Objects.requireNonNullElse(call.header(HeaderNames.ACCEPT_LANGUAGE), ""));
        var locale = first.lookingAt() ? Locale.forLanguageTag(first.group(1)) : Locale.ROOT;
        return !locale.getLanguage().isEmpty() && Languages.KNOWN.contains(locale.getLanguage()) ? locale : null;
    }

    static Map<String, String> form(Call call) {
        var fields = new HashMap<String, String>();
        for (var field : new String(call.body(MAX_FORM_BYTES), StandardCharsets.UTF_8).split("&", -1)) {
            var parts = field.split("=", 2);
            try {
                fields.put(parts[0], parts.length == 1 ? "" : URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
            } catch (IllegalArgumentException e) {
                throw new KontorException(Code.MALFORMED_REQUEST, "the form is not URL-encoded: " + e.getMessage(), e);
            }
        }
        return fields;
    }
}

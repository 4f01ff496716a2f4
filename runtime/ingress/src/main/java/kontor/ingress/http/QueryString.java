package kontor.ingress.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.kernel.model.Nearest;
import kontor.kernel.text.NumberText;
import kontor.kernel.text.TimeText;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** A request's query parameters. An invalid one is refused with KON-1442. */
public final class QueryString {
    /** The default page size. */
    public static final int DEFAULT_LIMIT = 100;
    /** The maximum page size. */
    public static final int MAX_LIMIT = 1_000;

    /** The parameter that JavaScript libraries add to bypass a cache. */
    private static final String CACHE_BUSTER = "_";

    /** A mail address with a bare {@code @} that is the whole value, or a whole string of JSON. */
    private static final Pattern ADDRESS = Pattern.compile("(?:^|%22)[\\w.+-]++@[\\w.-]++(?:$|%22)");

    private final Map<String, List<String>> values = new LinkedHashMap<>();

    private QueryString() {}

    /** Parses a raw query; {@code +} is a space, as in forms, unless the value was evidently typed. */
    static QueryString of(@Nullable String raw) {
        var query = new QueryString();
        if (raw == null || raw.isEmpty()) {
            return query;
        }
        for (var pair : raw.split("&", -1)) {
            int equals = pair.indexOf('=');
            var name = decode(equals < 0 ? pair : pair.substring(0, equals));
            var value = equals < 0 ? "" : decode(pair.substring(equals + 1));
            if (!name.isEmpty()) {
                query.values.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(value);
            }
        }
        return query;
    }

    private static String decode(String raw) {
        return UrlPaths.decode(raw.indexOf('+') < 0 || isTyped(raw) ? raw : raw.replace('+', ' '));
    }

    // A program that writes a space as + also encodes braces, quotes and the @ of an address.
    private static boolean isTyped(String raw) {
        if (raw.indexOf('{') < 0 && raw.indexOf('"') < 0) {
            return ADDRESS.matcher(raw).find();
        }
        // Between the members of an object, a + can only be a space.
        var text = UrlPaths.decode(raw);
        return text.startsWith("{") && isJson(text);
    }

    /** Returns a parameter; null if it is absent or empty. */
    @Nullable
    public String text(String name) {
        var given = values.get(name);
        if (given == null) {
            return null;
        }
        if (given.size() > 1) {
            throw refused(name, "is given " + given.size() + " times; give it once");
        }
        return given.getFirst().isEmpty() ? null : given.getFirst();
    }

    /** Returns the different names in a parameter, which may be repeated and have commas. */
    public List<String> names(String name) {
        return values.getOrDefault(name, List.of()).stream()
                .flatMap(value -> Stream.of(value.split(",", -1)))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .distinct()
                .toList();
    }

    /** Whether a flag is set: given without a value, or as {@code true} or {@code 1}. */
    public boolean flag(String name) {
        var text = text(name);
        if (text != null && !text.matches("true|false|1|0")) {
            throw refused(name, "is '" + text + "'; expected true or false");
        }
        return text == null ? values.containsKey(name) : text.matches("true|1");
    }

    /** Returns the page size: 1 to 1,000, by default 100. */
    public int limit() {
        var limit = number("limit", 1);
        if (limit == null) {
            return DEFAULT_LIMIT;
        }
        if (limit > MAX_LIMIT) {
            throw refused("limit", "is " + limit + "; at most " + MAX_LIMIT + " are returned; use the cursor for more");
        }
        return limit.intValue();
    }

    /** Returns an integer of at least {@code min}; null if it is absent. */
    @Nullable
    public Long number(String name, long min) {
        var text = text(name);
        if (text == null) {
            return null;
        }
        try {
            long number = NumberText.whole(text);
            if (number >= min) {
                return number;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a number that is too low.
        }
        throw refused(name, "is '" + text + "'; expected a whole number of at least " + min);
    }

    /** Returns an instant; null if it is absent. */
    @Nullable
    public Instant instant(String name) {
        var text = text(name);
        if (text == null) {
            return null;
        }
        try {
            return TimeText.instant(text);
        } catch (DateTimeException e) {
            throw refused(name, "is '" + text + "'; " + e.getMessage());
        }
    }

    /** Returns a JSON value; null if it is absent. Malformed JSON is refused with KON-1400. */
    @Nullable
    public JsonNode json(String name) {
        var text = text(name);
        if (text == null) {
            return null;
        }
        try {
            return Json.parseWhole(text.getBytes(StandardCharsets.UTF_8));
        } catch (KontorException e) {
            if (!Code.MALFORMED_REQUEST.is(e.code())) {
                throw e;
            }
            throw new KontorException(
                    Code.MALFORMED_REQUEST,
                    "the parameter '" + name + "' is '" + text + "'; "
                            + (isJson("{" + text + "}")
                                    ? "expected an object as {" + text + "} (curl keeps the braces with -g)"
                                    : "expected JSON, as {\"status\":\"trial\"}: " + e.getMessage()),
                    e);
        }
    }

    private static boolean isJson(String text) {
        try {
            return Json.parse(text).isObject();
        } catch (KontorException e) {
            return false;
        }
    }

    /** Returns an enum constant by its lower-case name; null if it is absent. */
    public <E extends Enum<E>> @Nullable E choice(String name, Class<E> type) {
        var text = text(name);
        if (text == null) {
            return null;
        }
        var known = new ArrayList<String>();
        for (var constant : type.getEnumConstants()) {
            var word = constant.name().toLowerCase(Locale.ROOT);
            if (word.equals(text)) {
                return constant;
            }
            known.add(word);
        }
        throw refused(name, "is '" + text + "'; expected one of " + String.join(", ", known));
    }

    /** Refuses any other parameter: a filter that was silently ignored would match everything. */
    void refuseUnknown(List<String> known) {
        for (var entry : values.entrySet()) {
            var name = entry.getKey();
            if (!known.contains(name) && !name.equals(CACHE_BUSTER)) {
                var others = known.isEmpty() ? "this address has none" : "there are " + String.join(", ", known);
                var condition = "{\"" + name + "\":" + asJson(entry.getValue().getFirst()) + "}";
                throw refused(
                        name,
                        "is unknown; "
                                + (known.contains("where")
                                                && Nearest.of(name, known).isEmpty()
                                        ? "did you mean where=" + condition + "?"
                                        : Nearest.hint(name, known, others)));
            }
        }
    }

    private static String asJson(String value) {
        return value.matches("-?\\d{1,15}(\\.\\d+)?|true|false|null") ? value : Json.text(Json.of(value));
    }

    /** Returns all parameters; the values of a repeated one are joined by commas. */
    public Map<String, String> joined() {
        var joined = new LinkedHashMap<String, String>();
        values.forEach((name, given) -> joined.put(name, String.join(",", given)));
        return joined;
    }

    private static KontorException refused(String name, String detail) {
        return new KontorException(Code.INVALID_PARAMETER, "the parameter '" + name + "' " + detail);
    }

    private enum Truth {
        TRUE,
        FALSE
    }

    /** Whether a parameter is {@code true}. Any value but that and {@code false} is refused. */
    public boolean isTrue(String name) {
        return choice(name, Truth.class) == Truth.TRUE;
    }
}

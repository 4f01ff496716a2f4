package kontor.kernel.provision;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * The secrets of {@code kontor.secrets}. It remembers every value that a secret has had, to keep them out of whatever
 * is recorded or logged.
 */
public final class Secrets {
    public static final Secrets NONE = new Secrets(Map.of());

    /** A shorter text may occur by chance, in a word or in a telephone number. */
    private static final int UNMISTAKABLE = 12;

    private final Map<String, Supplier<String>> sources;
    /** The longest first, so that a secret that contains another is struck whole. */
    private volatile List<Spelling> spellings = List.of();

    /** The names of secret numbers. As doubles, they are equal however they are written. */
    private final Map<Double, String> numbers = new ConcurrentHashMap<>();

    /** One way of writing a value of a secret. */
    private record Spelling(String name, String text, Pattern pattern) {
        static Spelling of(String name, String text) {
            var quoted = Pattern.quote(text);
            return new Spelling(
                    name,
                    text,
                    Pattern.compile(
                            text.length() < UNMISTAKABLE ? "(?<!\\p{Alnum})" + quoted + "(?!\\p{Alnum})" : quoted));
        }

        boolean isIn(String other) {
            return other.contains(text) && pattern.matcher(other).find();
        }
    }

    /** Each source returns the current value of its secret. They are asked now, too. */
    public Secrets(Map<String, Supplier<String>> sources) {
        this.sources = Map.copyOf(sources);
        sources.forEach((name, source) -> hide(name, source.get()));
    }

    public Set<String> names() {
        return new TreeSet<>(sources.keySet());
    }

    /** Returns a secret's current value. Refused (KON-1240) if there is no such secret. */
    public String read(String name) {
        var source = sources.get(name);
        if (source == null) {
            throw new KontorException(Code.NOT_CONFIGURED, Configured.SECRET.missing(name, names()));
        }
        var value = source.get();
        hide(name, value);
        return value;
    }

    /** Whether there is nothing to strike. */
    public boolean isEmpty() {
        return spellings.isEmpty();
    }

    /** Strikes a value from now on, such as the password of a data source. No rule can read it. */
    public synchronized void hide(String name, String value) {
        if (spellings.stream()
                .noneMatch(one -> one.name().equals(name) && one.text().equals(value))) {
            add(spell(value).stream().map(text -> Spelling.of(name, text)));
        }
    }

    /** Strikes a random value from now on, also inside a longer word, where it is hardly by accident. */
    public synchronized void hideEverywhere(String name, String value) {
        add(Stream.of(new Spelling(name, value, Pattern.compile(Pattern.quote(value)))));
    }

    /** Strikes a number from now on, as a number of JSON and as a word. */
    public synchronized void hideNumber(String name, BigDecimal value) {
        hide(name, value.toPlainString());
        numbers.put(value.doubleValue(), name);
    }

    private void add(Stream<Spelling> more) {
        spellings = Stream.concat(spellings.stream(), more)
                .sorted(Comparator.comparingInt(one -> -one.text().length()))
                .toList();
    }

    /** Returns the value as it stands in a text, in JSON, in an address and in Base64, and the lines of a key file. */
    private static List<String> spell(String value) {
        var json = Json.text(Json.of(value));
        var encoded = URLEncoder.encode(value, UTF_8);
        var whole = Stream.of(value, json.substring(1, json.length() - 1), encoded, encoded.replace("+", "%20"));
        var parts = Stream.concat(value.lines().map(String::strip), inBase64(value.getBytes(UTF_8)))
                .filter(part -> part.length() >= UNMISTAKABLE && !part.startsWith("-----"));
        return Stream.concat(whole, parts)
                .filter(text -> !text.isEmpty())
                .distinct()
                .toList();
    }

    // A header of basic authentication has the user's name in front, so the secret begins at any of three offsets.
    private static Stream<String> inBase64(byte[] value) {
        return Stream.of(0, 1, 2).filter(skipped -> skipped < value.length).map(skipped -> {
            var triples = new byte[(value.length - skipped) / 3 * 3];
            System.arraycopy(value, skipped, triples, 0, triples.length);
            return Base64.getEncoder().encodeToString(triples);
        });
    }

    /** Replaces each secret in a text by its name, as {@code [secret crm-token]}. */
    public String struck(String text) {
        var result = text;
        for (var spelling : spellings) {
            if (result.contains(spelling.text())) {
                result = spelling.pattern()
                        .matcher(result)
                        .replaceAll(Matcher.quoteReplacement(placeholder(spelling.name())));
            }
        }
        return result;
    }

    private static String placeholder(String name) {
        return "[secret " + name + "]";
    }

    /** Like {@link #struck}, for all texts, numbers and member names of a value. */
    public JsonNode struckIn(JsonNode value) {
        if (isEmpty()) {
            return value;
        }
        if (value.isObject()) {
            var members = Json.object();
            value.properties().forEach(one -> members.set(struck(one.getKey()), struckIn(one.getValue())));
            return members;
        }
        if (value.isArray()) {
            return Json.list().addAll(value.valueStream().map(this::struckIn).toList());
        }
        if (value.isNumber() && numbers.get(value.doubleValue()) instanceof String name) {
            return Json.of(placeholder(name));
        }
        return value.isTextual() ? Json.of(struck(value.textValue())) : value;
    }

    /**
     * Returns the name of a secret that a value contains.
     *
     * @param read the secrets that the value's code has read; of the others only long ones count
     */
    public Optional<String> foundIn(JsonNode value, Collection<String> read) {
        return spellings.stream()
                .filter(one -> one.text().length() >= UNMISTAKABLE || read.contains(one.name()))
                .filter(one -> contains(value, one))
                .map(Spelling::name)
                .findFirst();
    }

    private static boolean contains(JsonNode value, Spelling spelling) {
        return value.isTextual()
                ? spelling.isIn(value.textValue())
                : value.propertyStream().anyMatch(member -> spelling.isIn(member.getKey()))
                        || value.valueStream().anyMatch(member -> contains(member, spelling));
    }
}

package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.lang.ref.WeakReference;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.sdk.spi.LocaleText;
import kontor.sdk.spi.Spelling;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The places in a value where a text has a {@link Spelling}. Whatever compares values converts both sides here first. */
@ApiStatus.Internal
public record Spellings(Shape shape, @Nullable Form form) {
    /** Of a value whose texts count as they are. */
    public static final Spellings NONE = new Spellings(new Shape.Text(), null);

    /** By record class, the last answer of {@link #vary}. A class can have several shapes, such as the part that a policy shows. */
    private static final ClassValue<AtomicReference<@Nullable Walk>> WALKS = new ClassValue<>() {
        @Override
        protected AtomicReference<@Nullable Walk> computeValue(Class<?> type) {
            return new AtomicReference<>();
        }
    };

    /** The reference is weak, because a built-in class must not keep the classes of a release loaded. */
    private record Walk(WeakReference<Shape.Struct> record, boolean varies) {}

    public static Spellings of(Shape.Struct record) {
        return new Spellings(record, null);
    }

    public static Spellings of(Shape.FieldShape field) {
        return new Spellings(field.shape(), field.form());
    }

    /** Returns those of a member, with dots to reach into records. */
    public Spellings at(String path) {
        int dot = path.indexOf('.');
        return dot < 0 ? member(path) : member(path.substring(0, dot)).at(path.substring(dot + 1));
    }

    /** Returns those of a component of a record, or of a value of a map. */
    public Spellings member(String name) {
        if (shape instanceof Shape.MapOf(var value)) {
            return new Spellings(value, form instanceof Forms.Members members ? members.member() : null);
        }
        // A generic record has the components with type variables in its form, and the others in its shape.
        var field = form instanceof Forms.Fields(var fields) ? fields.field(name) : null;
        if (field == null && shape instanceof Shape.Struct record) {
            field = record.field(name);
        }
        return field == null ? NONE : of(field);
    }

    /** Returns those of an element of a list. */
    public Spellings element() {
        return shape instanceof Shape.ListOf(var element)
                ? new Spellings(element, form instanceof Forms.Elements(var inner) ? inner : null)
                : NONE;
    }

    /** Returns the spelling of the value itself; null if it has only one, or is not a text. */
    public @Nullable Spelling own() {
        return form instanceof ValueForm value ? ofType(value.type()) : null;
    }

    /** Returns the spelling of the keys of a map, or null. */
    public @Nullable Spelling ofKeys() {
        return form instanceof Forms.Members(KeyForm key, var _) ? ofType(key.type()) : null;
    }

    private static @Nullable Spelling ofType(Class<?> type) {
        return type == Locale.class ? Spelling.LOCALE : type == Currency.class ? Spelling.CURRENCY : null;
    }

    /** Whether there is any such place. */
    public boolean vary() {
        if (own() != null || ofKeys() != null || (form instanceof Forms.Fields(var fields) && vary(fields))) {
            return true;
        }
        return switch (shape) {
            case Shape.ListOf _ -> element().vary();
            case Shape.MapOf _ -> member("").vary();
            case Shape.Struct record -> vary(record);
            default -> false;
        };
    }

    private static boolean vary(Shape.Struct record) {
        var last = WALKS.get(record.type());
        if (last.get() instanceof Walk known && known.record.refersTo(record)) {
            return known.varies;
        }
        boolean varies = record.fields().stream().anyMatch(field -> of(field).vary());
        last.set(new Walk(new WeakReference<>(record), varies));
        return varies;
    }

    /** Whether a path names a key of a map that has several spellings. */
    public boolean hasSpelledKey(String path) {
        int dot = path.indexOf('.');
        return ofKeys() != null || (dot >= 0 && member(path.substring(0, dot)).hasSpelledKey(path.substring(dot + 1)));
    }

    /** Returns the value at a path, or JSON null. A key of a map is taken as it is written, or else in its first other spelling. */
    public JsonNode find(JsonNode object, String path) {
        var parts = path.split("\\.", 2);
        var found = object.hasNonNull(parts[0]) ? object.get(parts[0]) : inOtherSpelling(object, parts[0]);
        return parts.length == 1 ? found : member(parts[0]).find(found, parts[1]);
    }

    private JsonNode inOtherSpelling(JsonNode map, String name) {
        if (!(ofKeys() instanceof Spelling keys)) {
            return NullNode.getInstance();
        }
        var key = keys.key(name);
        return map.propertyStream()
                .filter(one ->
                        !one.getValue().isNull() && keys.key(one.getKey()).equals(key))
                .min(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .orElse(NullNode.getInstance());
    }

    /** Returns a value with the {@linkplain Spelling#key key} in each place. */
    public JsonNode keyed(JsonNode value) {
        return converted(value, Spelling::key);
    }

    /** Returns a value with the {@linkplain Locales#usual usual spelling} in each place. */
    public JsonNode usual(JsonNode value) {
        return converted(value, Locales::usual);
    }

    /** Returns a value whose currencies are in upper case, which is the only spelling that may enter. */
    JsonNode withUsualCurrencies(JsonNode value) {
        return converted(
                value, (spelling, text) -> spelling == Spelling.CURRENCY ? Locales.usual(spelling, text) : text);
    }

    /** Whether two values are {@linkplain Equivalence equivalent} in all but their spelling. */
    public boolean areSame(JsonNode a, JsonNode b) {
        return Equivalence.test(a, b) || (vary() && Equivalence.test(keyed(a), keyed(b)));
    }

    /** Returns the value, and the spellings in which a rule of this release or an earlier one writes it. */
    public List<JsonNode> asRulesWrite(JsonNode value) {
        if (!vary()) {
            return List.of(value);
        }
        return Stream.of(
                        value,
                        usual(value),
                        withLocales(value, LocaleText::read),
                        withLocales(value, Locales::asMisread))
                .distinct()
                .toList();
    }

    private JsonNode withLocales(JsonNode value, Function<String, Locale> reading) {
        return converted(
                value,
                (spelling, text) ->
                        spelling == Spelling.LOCALE ? reading.apply(text).toString() : Locales.usual(spelling, text));
    }

    private JsonNode converted(JsonNode value, BiFunction<Spelling, String, String> conversion) {
        if (value.isTextual()) {
            return own() instanceof Spelling own ? Json.of(conversion.apply(own, value.textValue())) : value;
        }
        if (!value.isContainerNode() || !vary()) {
            return value;
        }
        if (value.isArray()) {
            var list = Json.list();
            value.forEach(one -> list.add(element().converted(one, conversion)));
            return list;
        }
        var object = Json.object();
        value.forEachEntry((name, one) -> object.set(
                ofKeys() instanceof Spelling keys ? conversion.apply(keys, name) : name,
                member(name).converted(one, conversion)));
        return object;
    }
}

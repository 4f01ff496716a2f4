package kontor.kernel.model;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Reads the type of a field in a manifest, such as <code>list of {kind=one of a, b, rate=decimal?}</code>. */
@ApiStatus.Internal
public record TypeText(String text) {
    private static final List<String> WIDENING = List.of("integer32", "integer64", "float", "number", "decimal");
    private static final Pattern WRAPPING = Pattern.compile("^((list|set|object) of )+|\\?$");
    private static final Pattern TOKEN = Pattern.compile("[{}]|(?:, )?([^{},= ]+)=");
    private static final String CHOICE = "one of ";

    /** Returns the type of a record whose fields have these types. */
    public static TypeText of(Map<String, String> fields) {
        return new TypeText(fields.toString());
    }

    public boolean isOptional() {
        return text.endsWith("?");
    }

    /** Returns the type inside any lists and maps. */
    public String element() {
        return WRAPPING.matcher(text).replaceAll("");
    }

    /** Returns the words for these lists and maps. */
    public String containers() {
        return text.substring(0, text.lastIndexOf(element()));
    }

    /** Returns the element's rank among the types of numbers, narrowest first; -1 if it is no number. */
    public int width() {
        return WIDENING.indexOf(element());
    }

    /** Returns the element's constants; none if it is no enum. */
    public List<String> constants() {
        return element().startsWith(CHOICE)
                ? List.of(element().substring(CHOICE.length()).split(", ", -1))
                : List.of();
    }

    /** Returns the element's components; none if it is no record. */
    public Map<String, TypeText> components() {
        var found = new TreeMap<String, TypeText>();
        int depth = 0;
        int start = 0;
        String name = null;
        for (var token : TOKEN.matcher(text).results().toList()) {
            if (token.group().equals("{")) {
                depth++;
            } else if (depth == 1) {
                if (name != null) {
                    found.put(name, new TypeText(text.substring(start, token.start())));
                }
                name = token.group(1);
                start = token.end();
            } else if (token.group().equals("}")) {
                depth--;
            }
        }
        return found;
    }

    /** Returns the one of a record's {@link #components} that has any name of a field, or null if there is none. */
    public static @Nullable TypeText among(Map<String, TypeText> components, Shape.FieldShape field) {
        return field.names().stream()
                .map(components::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Whether it has the component that is at a dotted path in the shape of another release. */
    public boolean has(Shape shape, String path) {
        var names = path.split("\\.", 2);
        return DataUse.fieldAt(shape, names[0]) instanceof Shape.FieldShape field
                && among(components(), field) instanceof TypeText type
                && (names.length == 1 || type.has(field.shape(), names[1]));
    }
}

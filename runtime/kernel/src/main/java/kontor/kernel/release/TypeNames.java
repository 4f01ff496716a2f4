package kontor.kernel.release;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import kontor.kernel.model.FirstNames;

/** The names in a type as a {@link Manifest} writes it, such as {@code {size=one of small, large, to={city=text}?}}. */
record TypeNames(String type) implements FirstNames.InUse {
    private static final Pattern CONTAINERS = Pattern.compile("^((list|object) of )+");
    private static final String CHOICE = "one of ";

    TypeNames {
        type = CONTAINERS.matcher(type).replaceFirst("").replaceFirst("\\?$", "");
    }

    @Override
    public boolean hasConstant(String name) {
        return type.startsWith(CHOICE)
                && List.of(type.substring(CHOICE.length()).split(", ", -1)).contains(name);
    }

    @Override
    public boolean hasField(String name) {
        return fields().containsKey(name);
    }

    @Override
    public TypeNames below(String field) {
        return new TypeNames(fields().getOrDefault(field, ""));
    }

    // A comma also separates constants, so a field is known by its equals sign.
    private Map<String, String> fields() {
        var fields = new HashMap<String, String>();
        if (!type.startsWith("{")) {
            return fields;
        }
        var name = "";
        int depth = 0;
        for (var piece : type.substring(1, type.length() - 1).split(", ", -1)) {
            if (depth == 0 && piece.contains("=")) {
                name = piece.substring(0, piece.indexOf('='));
                fields.put(name, piece.substring(name.length() + 1));
            } else {
                fields.merge(name, piece, (before, more) -> before + ", " + more);
            }
            depth += piece.chars()
                    .map(one -> one == '{' ? 1 : one == '}' ? -1 : 0)
                    .sum();
        }
        return fields;
    }
}

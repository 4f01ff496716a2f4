package kontor.kernel.model;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kontor.kernel.model.Shape.FieldShape;
import org.jetbrains.annotations.ApiStatus;

/** Finds the noun that a text field refers to by its name. Former names count on both sides, so that a rename keeps the reference. */
@ApiStatus.Internal
public final class NamedNouns {
    private NamedNouns() {}

    /** Returns the noun of a field. If its names lead to several, the newest name decides. */
    public static Optional<NounModel> of(FieldShape field, Collection<NounModel> nouns) {
        return newestFirst(field).flatMap(name -> of(name, nouns).stream()).findFirst();
    }

    /**
     * Returns the noun whose name a field spells out: {@code customer}, but not {@code customerId}. It decides whose key encrypts a value, so
     * a wider rule would change whom an erasure affects.
     */
    public static Optional<NounModel> spelledBy(FieldShape field, Lexicon words) {
        return newestFirst(field)
                .flatMap(name ->
                        Stream.ofNullable(words.noun(Character.toUpperCase(name.charAt(0)) + name.substring(1))))
                .findFirst();
    }

    private static Stream<String> newestFirst(FieldShape field) {
        return Stream.concat(Stream.of(field.name()), field.names().reversed().stream());
    }

    /** Returns the noun of a name such as {@code customer} or {@code customerId}. */
    public static Optional<NounModel> of(String field, Collection<NounModel> nouns) {
        return Stream.concat(
                        nouns.stream().filter(noun -> isNamedLike(field, List.of(noun.name()))),
                        nouns.stream().filter(noun -> isNamedLike(field, noun.names())))
                .findFirst();
    }

    private static boolean isNamedLike(String field, List<String> names) {
        return names.stream().anyMatch(name -> field.equalsIgnoreCase(name) || field.equalsIgnoreCase(name + "Id"));
    }
}

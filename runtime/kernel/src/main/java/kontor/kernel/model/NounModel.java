package kontor.kernel.model;

import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.IndexedBy;
import kontor.sdk.words.Noun;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The runtime model of a noun with entities.
 *
 * @param name the wire name
 * @param noun the word
 * @param shape the record's shape; its first field is {@code id}
 * @param fact whether it is written once and never changed
 * @param business the business or vocabulary package that declares it
 * @param names its names in all releases, oldest first
 */
public record NounModel(
        String name, Noun<?> noun, Shape.Struct shape, boolean fact, String business, List<String> names) {
    private static final List<FieldShape> COMMON_FIELDS = List.of(
            FieldShape.plain("version", new Shape.Whole(64), true),
            FieldShape.plain("createdAt", new Shape.Time(java.time.Instant.class), true)
                    .withIndex(),
            FieldShape.plain("updatedAt", new Shape.Time(java.time.Instant.class), true));

    /** A noun that was never renamed. */
    public NounModel(String name, Noun<?> noun, Shape.Struct shape, boolean fact, String business) {
        this(name, noun, shape, fact, business, List.of(name));
    }

    /** Returns the name that addresses its entities in every release. */
    public String firstName() {
        return names.getFirst();
    }

    /** Returns the field of this name, either the record's own or one that every entity has; null if there is none. */
    public @Nullable FieldShape field(String field) {
        for (var common : COMMON_FIELDS) {
            if (common.name().equals(field)) {
                return common;
            }
        }
        return shape.field(field);
    }

    /** The record's fields without the id. */
    public List<FieldShape> fields() {
        return shape.fields().subList(1, shape.fields().size());
    }

    /** Returns the fields of each {@link IndexedBy}, unless this view of the noun lacks one of them. */
    @ApiStatus.Internal
    public List<List<String>> indexedBy() {
        return Stream.of(shape.type().getAnnotationsByType(IndexedBy.class))
                .map(index -> List.of(index.value()))
                .filter(fields -> fields.stream().allMatch(field -> field(field) != null))
                .toList();
    }

    /** Whether a field is {@code @Indexed} or the first of an {@link IndexedBy}, so that every store finds rows by it. */
    @ApiStatus.Internal
    public boolean leadsIndex(FieldShape field) {
        return field.indexed() || indexedBy().stream().anyMatch(fields -> fields.indexOf(field.name()) == 0);
    }
}

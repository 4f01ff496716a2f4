package kontor.kernel.policy;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;

/**
 * A grant in words, as a release's manifest keeps it, so that {@code kontor check} can compare two releases.
 *
 * @param role the role, or {@code anyone}
 * @param action such as {@code reads Order whose buyer is the claim sub}
 * @param fields the dotted names of the fields that it reads, writes or sends
 */
public record Opening(String role, String action, List<String> fields) {
    /** {@code isFiltered} says whether the role's own grants decide what it sees of a record in an answer. */
    static Opening of(Grant grant, Predicate<Shape.Struct> isFiltered) {
        var role = Objects.requireNonNullElse(grant.role(), "anyone");
        var action = new StringBuilder();
        return switch (grant) {
            case Grant.Rows rows -> {
                action.append(rows.writes() ? rows.only() == null ? "writes " : "changes " : "reads ")
                        .append(rows.noun().name());
                if (!rows.where().equals(Filter.EVERY)) {
                    var where = rows.where() instanceof Filter.All(var all) && all.size() == 1
                            ? all.getFirst()
                            : rows.where();
                    action.append(" where ").append(Json.text(Filters.json(where)));
                }
                rows.claimed()
                        .forEach(field -> action.append(" whose " + field.path() + " is the claim " + field.claim()));
                yield new Opening(
                        role,
                        action.toString(),
                        paths(rows.noun().shape(), "", _ -> false)
                                .filter(rows::covers)
                                .toList());
            }
            case Grant.Sends sends -> {
                action.append("sends ").append(sends.verb().name());
                sends.claimed()
                        .forEach(field -> action.append(" fixing " + field.path() + " to the claim " + field.claim()));
                sends.about()
                        .forEach((component, noun) -> action.append(" about the " + noun.name() + " in " + component));
                var reply = Stream.ofNullable(sends.verb().reply())
                        .filter(isFiltered.negate())
                        .flatMap(shape -> paths(shape, "answer.", isFiltered));
                yield new Opening(
                        role,
                        action.toString(),
                        Stream.concat(paths(sends.verb().shape(), "", _ -> false), reply)
                                .toList());
            }
        };
    }

    private static Stream<String> paths(Shape.Struct record, String above, Predicate<Shape.Struct> isOpaque) {
        return record.fields().stream()
                .flatMap(field -> innermost(field.shape()) instanceof Shape.Struct nested && !isOpaque.test(nested)
                        ? paths(nested, above + field.name() + ".", isOpaque)
                        : Stream.of(above + field.name()));
    }

    private static Shape innermost(Shape shape) {
        return switch (shape) {
            case Shape.ListOf(var element) -> innermost(element);
            case Shape.MapOf(var element) -> innermost(element);
            default -> shape;
        };
    }

    /** Returns what this allows and none of the others does; empty if they cover it. */
    public Optional<Opening> beyond(List<Opening> others) {
        var same = others.stream()
                .filter(other -> other.role.equals(role) && other.action.equals(action))
                .toList();
        var more = fields.stream()
                .filter(field -> same.stream().noneMatch(other -> other.fields.contains(field)))
                .toList();
        return more.isEmpty() && !same.isEmpty() ? Optional.empty() : Optional.of(new Opening(role, action, more));
    }

    public String line() {
        return role + " " + action + (fields.isEmpty() ? "" : ": " + String.join(", ", fields));
    }
}

package kontor.client;

import java.util.List;
import java.util.stream.Stream;
import kontor.sdk.Ref;
import kontor.sdk.words.Condition;
import kontor.sdk.words.Field;
import kontor.sdk.words.ListField;
import kontor.sdk.words.Noun;

/**
 * A field that refers to other entities. A read can add those to its rows, and select its rows by them.
 *
 * <pre>{@code
 * var borrower = Reference.of($.Loan.borrower, $.Customer);
 * client.stream($.Loan, where(borrower.has($.Customer.country.is("CH"))), List.of(borrower))
 *         .map(loan -> loan.one(borrower).map(customer -> customer.state().name()));
 * }</pre>
 *
 * @param <E> the entity that has the field
 * @param <R> the referenced entity
 */
public final class Reference<E, R> {
    private final String field;
    private final Noun<R> target;
    private final List<Reference<R, ?>> further;

    private Reference(String field, Noun<R> target, List<Reference<R, ?>> further) {
        this.field = field;
        this.target = target;
        this.further = further;
    }

    /** Returns the reference of a {@link Ref}. */
    public static <E, R> Reference<E, R> of(Field<E, Ref<R>> field, Noun<R> target) {
        return named(field.noun(), field.name(), target);
    }

    /** Returns the reference of a list of {@link Ref}. */
    public static <E, R> Reference<E, R> ofList(ListField<E, Ref<R>> field, Noun<R> target) {
        return named(field.noun(), field.name(), target);
    }

    /** Returns any other reference by its dotted name, such as {@code items.product}. The node checks the name. */
    public static <E, R> Reference<E, R> named(Noun<E> noun, String field, Noun<R> target) {
        return new Reference<>(field, target, List.of());
    }

    /** Returns a copy that also expands a reference of the referenced entities. */
    public Reference<E, R> with(Reference<R, ?> next) {
        return new Reference<>(
                field,
                target,
                Stream.<Reference<R, ?>>concat(further.stream(), Stream.of(next))
                        .toList());
    }

    /** Matches if the referenced entity meets a condition. One that is missing or hidden has null in every field. Rules cannot use it. */
    public Condition<E> has(Condition<R> condition) {
        return switch (condition) {
            case Condition.Compare<R>(var name, var operator, var value) ->
                new Condition.Compare<>(field + "." + name, operator, value);
            case Condition.All<R>(var all) ->
                new Condition.All<>(all.stream().map(this::has).toList());
            case Condition.Any<R>(var any) ->
                new Condition.Any<>(any.stream().map(this::has).toList());
            case Condition.Not<R>(var not) -> new Condition.Not<>(has(not));
        };
    }

    String field() {
        return field;
    }

    Noun<R> target() {
        return target;
    }

    Stream<String> paths() {
        return further.isEmpty()
                ? Stream.of(field)
                : further.stream().flatMap(Reference::paths).map(path -> field + "." + path);
    }
}

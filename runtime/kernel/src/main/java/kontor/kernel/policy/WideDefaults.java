package kontor.kernel.policy;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.spi.PolicyClause.Option;
import kontor.sdk.spi.PolicyClause.Reach;
import kontor.sdk.spi.PolicyClause.SubjectCheck;
import org.jspecify.annotations.Nullable;

/**
 * Finds the grants that have the wider of two meanings because their author has chosen neither.
 *
 * @param readable all grants of the release that allow reading
 */
record WideDefaults(Model model, List<Grant.Rows> readable) {
    /** Returns the problems of a grant, each with its remedy. */
    Stream<String> of(Grant grant) {
        return switch (grant) {
            case Grant.Rows rows ->
                Stream.of(history(rows), changedFacts(rows), movableEnd(rows)).flatMap(problems -> problems);
            case Grant.Sends sends ->
                Stream.concat(
                        sends.about().keySet().stream().flatMap(component -> about(sends, component)), subject(sends));
        };
    }

    private List<Grant.Rows> readBy(@Nullable String role, NounModel noun) {
        return readable.stream()
                .filter(rows ->
                        Objects.equals(rows.role(), role) && rows.noun().name().equals(noun.name()))
                .toList();
    }

    Stream<String> history(Grant.Rows rows) {
        var isUndecided = rows.reads() && rows.hasHistory() && !rows.options().contains(Option.WITH_HISTORY);
        var undoesAnother = readBy(rows.role(), rows.noun()).stream()
                .anyMatch(other -> !other.hasHistory() && !other.claimed().isEmpty());
        return isUndecided && (rows.claimed().isEmpty() || undoesAnother)
                ? Stream.of(
                        "also shows the history of " + rows.noun().name()
                                + ", with the values that have been removed from its rows; add withoutHistory(), or withHistory() if that is intended")
                : Stream.empty();
    }

    static Stream<String> changedFacts(Grant.Rows rows) {
        return rows.writes() && rows.noun().fact() && !rows.options().contains(Option.WITH_CHANGES)
                ? Stream.of(
                        "lets callers rewrite existing facts of " + rows.noun().name()
                                + "; use creates(...) and reads(...) in place of writes(...), or add withChanges() if that is intended")
                : Stream.empty();
    }

    static Stream<String> movableEnd(Grant.Rows rows) {
        return rows.bounds().stream()
                .filter(bound -> bound.isEnd()
                        && rows.writes()
                        && rows.covers(bound.field())
                        && !rows.options().contains(Option.WITH_CHANGES))
                .map(bound -> "lets callers extend their own access by changing "
                        + rows.noun().name() + "." + bound.field()
                        + "; name the other fields in only(...), or add withChanges() if that is intended");
    }

    Stream<String> about(Grant.Sends sends, String component) {
        return Stream.ofNullable(sends.about().get(component))
                .filter(about -> about.reach() == Reach.UNDECIDED && !sends.fixes(component))
                .flatMap(about -> beyondOwn(sends, component, readBy(sends.role(), about.noun()), "aboutOwn(...)"));
    }

    Stream<String> subject(Grant.Sends sends) {
        var subject = sends.verb().subject();
        if (sends.subject() != SubjectCheck.NOT_FOREIGN) {
            return Stream.empty();
        }
        var noun = sends.subjectNoun(model);
        if (subject != null && !sends.isGuarded(subject, model)) {
            var guards = noun == null ? List.<Grant.Rows>of() : guardsOf(sends.role(), noun);
            return guards.isEmpty()
                    ? unguarded(sends, List.of(subject))
                    : beyondOwn(sends, subject, guards, "aboutOwn(...) or aboutNewId()");
        }
        if (noun != null || !sends.about().isEmpty() || (subject != null && sends.noun(model) == null)) {
            return Stream.empty();
        }
        // Nothing says which component names the row, so any text may.
        return unguarded(
                sends,
                sends.verb().shape().fields().stream()
                        .filter(field -> hasText(field.shape()) && !sends.isGuarded(field.name(), model))
                        .map(FieldShape::name)
                        .toList());
    }

    private List<Grant.Rows> guardsOf(@Nullable String role, NounModel noun) {
        var own = readBy(role, noun);
        return own.isEmpty() ? readBy(null, noun) : own;
    }

    private static boolean hasText(Shape shape) {
        return switch (shape) {
            case Shape.Text _, Shape.MapOf _, Shape.Any _ -> true;
            case Shape.ListOf(var element) -> hasText(element);
            case Shape.Struct record -> record.fields().stream().anyMatch(field -> hasText(field.shape()));
            default -> false;
        };
    }

    private static Stream<String> unguarded(Grant.Sends sends, List<String> components) {
        return components.isEmpty()
                ? Stream.empty()
                : Stream.of("sends " + sends.verb().name() + " unguarded: '" + String.join("', '", components)
                        + "' may name another caller's row; add aboutOwn(...), aboutReadable(...) or aboutNewId(),"
                        + " or aboutAnyId() if the verb names no row or its rule checks the owner");
    }

    private static Stream<String> beyondOwn(
            Grant.Sends sends, String component, List<Grant.Rows> guards, String narrower) {
        long kinds = guards.stream()
                .map(rows ->
                        rows.claimed().isEmpty() ? List.of(rows.where(), rows.bounds()) : Set.copyOf(rows.claimed()))
                .distinct()
                .count();
        // A caller without a role has no rows of its own that could have been meant.
        if (kinds == 1 && (sends.role() == null || !guards.getFirst().claimed().isEmpty())) {
            return Stream.empty();
        }
        return Stream.of("sends " + sends.verb().name() + " about every "
                + guards.getFirst().noun().name() + " in '" + component + "' that is readable through "
                + guards.stream().map(Grant::policy).distinct().collect(Collectors.joining(" or "))
                + ", whoever owns it; use " + narrower + ", or aboutReadable(...) if that is intended");
    }
}

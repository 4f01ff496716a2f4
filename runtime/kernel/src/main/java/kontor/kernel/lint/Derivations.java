package kontor.kernel.lint;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kontor.kernel.lint.Origins.Age;
import kontor.kernel.lint.Origins.Data;
import kontor.kernel.model.DerivedFields;
import kontor.kernel.model.DerivedFields.Source;
import kontor.kernel.model.DerivedFields.Total;

/** Collects {@link DerivedFields} from the origins of the values that a rule writes and sends. */
final class Derivations {
    private final DerivedFields found = DerivedFields.empty();

    DerivedFields found() {
        return found;
    }

    /** Beside a later read, an earlier value is an input like any other, and may be that of another entity. */
    void written(String noun, String field, List<Data> value, boolean isWhole) {
        var name = noun + "." + field;
        var ages = value.stream()
                .filter(data -> data.holds(noun, field) && (isWhole || data.field() != null))
                .map(Data::age)
                .toList();
        if (!ages.isEmpty()) {
            found.all().add(name);
            if (ages.stream().allMatch(age -> age == Age.EARLIER)) {
                found.fromEarlier().add(name);
            }
        } else if (value.stream().anyMatch(data -> data.noun() == null)) {
            found.carried().add(name);
        }
        if (isWhole || value.stream().noneMatch(Data::isTotal)) {
            found.others().add(name);
        }
        for (var data : value) {
            if (data.isTotal() && data.noun() instanceof String source) {
                found.totals()
                        .computeIfAbsent(name, _ -> new HashSet<>())
                        .add(new Total(source, sourceOf(data, value)));
            }
        }
    }

    private static Source sourceOf(Data total, List<Data> value) {
        if (Data.TOTAL_OF_BRANCH.equals(total.field())) {
            return Source.BRANCH;
        }
        return isOnlyEarlier(total, value) ? Source.ANY_QUERY : Source.LAST_QUERIES;
    }

    private static boolean isOnlyEarlier(Data data, List<Data> value) {
        return Set.of(Age.FRESH, Age.BEFORE_EFFECT).stream().map(data::at).noneMatch(value::contains);
    }

    /** Notes the payload of a message, or the rule's answer. */
    void passed(String verb, List<Data> value) {
        for (var data : value) {
            var name = data.noun() == null
                    ? DerivedFields.RELAYED
                    : data.noun() + (data.field() == null ? "" : "." + (data.isTotal() ? Data.TOTAL : data.field()));
            found.passed()
                    .computeIfAbsent(verb, _ -> new HashMap<>())
                    .merge(name, isOnlyEarlier(data, value), Boolean::logicalOr);
        }
    }
}

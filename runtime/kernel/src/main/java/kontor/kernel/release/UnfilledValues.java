package kontor.kernel.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import kontor.kernel.model.DataUse;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.Migrations;
import kontor.kernel.model.Misfits;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Translation;
import org.jspecify.annotations.Nullable;

/** Finds the rows that a release can read, but in which a 0, null or default stands where other rows have real values. */
final class UnfilledValues {
    private final NounModel noun;
    private final Map<String, String> types;

    /** The changed fields that hold records with migrations, and their shapes with these. */
    private final Map<String, Shape> holders = new LinkedHashMap<>();

    private final Map<String, RowTally> copies = new LinkedHashMap<>();

    /** The paths at which some row has a value. */
    private final Set<String> valued = new HashSet<>();

    /** Takes the types of the noun's fields in the deployed release, if it is known. */
    UnfilledValues(Model model, NounModel noun, @Nullable Map<String, String> types) {
        this.noun = noun;
        this.types = types == null ? Map.of() : types;
        for (var field : noun.fields()) {
            var shape = Migrations.within(field.shape(), model::noun);
            if (!shape.equals(field.shape())
                    && !Manifest.type(field).equals(Manifest.under(field.names(), this.types))) {
                holders.put(field.name(), shape);
            }
        }
    }

    void add(JsonNode stored) {
        var row = Translation.members(noun.shape(), (ObjectNode) stored);
        addPaths(noun.shape(), row, "");
        holders.forEach((name, shape) -> {
            if (Objects.requireNonNull(noun.field(name)).names().stream()
                    .filter(stored::hasNonNull)
                    .anyMatch(column ->
                            !Equivalence.test(row.path(name), Translation.value(shape, stored.get(column))))) {
                copies.computeIfAbsent(name, _ -> new RowTally()).add(row, "");
            }
        });
    }

    private void addPaths(Shape.Struct shape, JsonNode record, String prefix) {
        for (var field : shape.fields()) {
            if (record.hasNonNull(field.name())) {
                valued.add(prefix + field.name());
                if (DataUse.element(field.shape()) instanceof Shape.Struct inner) {
                    DataUse.elements(field.shape(), record.get(field.name()))
                            .forEach(part -> addPaths(inner, part, prefix + field.name() + "."));
                }
            }
        }
    }

    void report(Map<Misfits.Misfit, RowTally> misfits, List<ChangeReport.Data> problems) {
        misfits.forEach((misfit, rows) -> {
            if (misfit.kind() == Misfits.Kind.ZERO && valued.contains(misfit.path()) && wasRemoved(misfit.path())) {
                // This says more than the objection that a rule reads the field.
                problems.removeIf(other -> !other.refused()
                        && other.noun().equals(noun.name())
                        && misfit.path().equals(other.field())
                        && other.problem().startsWith(misfit.problem()));
                problems.add(objection(
                        misfit.path(),
                        "is back, but in rows written meanwhile it " + misfit.problem()
                                + ": give it a @Default or a Migration",
                        rows));
            }
        });
        copies.forEach((field, rows) -> problems.add(objection(
                field,
                "holds copies of a record, which do not get the value of its migration: update them after the deployment",
                rows)));
    }

    private boolean wasRemoved(String path) {
        var outer = Objects.requireNonNull(noun.field(path.split("\\.", 2)[0]));
        var type = Manifest.under(outer.names(), types);
        return type == null
                ? !types.isEmpty()
                : path.contains(".")
                        && Objects.requireNonNull(DataUse.fieldAt(noun.shape(), path)).names().stream()
                                .noneMatch(name -> type.contains(name + "="));
    }

    private ChangeReport.Data objection(String path, String problem, RowTally rows) {
        return new ChangeReport.Data(noun.name(), path, problem + " (" + rows.names() + ")", rows.count(), false);
    }
}

package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityCommand.FieldChange;
import kontor.kernel.model.DataUse;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Translation;
import kontor.kernel.run.replay.Steps;
import kontor.sdk.words.Change;

/** Keeps old code from erasing the components that a nested record has gained, when it writes the field that holds the record. */
record NewerParts(Steps steps, NounModel own, NounModel newest, String id) {
    /** Takes a command in the names of the newest release. */
    EntityCommand keptBy(EntityCommand command) {
        return switch (command) {
            case EntityCommand.Put(var state) -> {
                var kept = Json.object();
                state.properties()
                        .forEach(member -> kept.set(member.getKey(), value(member.getKey(), member.getValue())));
                yield new EntityCommand.Put(kept);
            }
            case EntityCommand.Update(var changes, var create) ->
                new EntityCommand.Update(
                        changes.stream()
                                .map(one -> one.kind() == Change.Kind.SET
                                        ? new FieldChange(one.field(), one.kind(), value(one.field(), one.value()))
                                        : one)
                                .toList(),
                        create);
            case EntityCommand.Sequence(var commands) ->
                new EntityCommand.Sequence(commands.stream().map(this::keptBy).toList());
            default -> command;
        };
    }

    private JsonNode value(String name, JsonNode written) {
        var old = own.field(name);
        var field = newest.field(name);
        if (old == null
                || field == null
                || !(DataUse.element(field.shape()) instanceof Shape.Struct)
                || written.isEmpty()) {
            return written;
        }
        var row = steps.current(own, id);
        return row.exists()
                ? merged(name, old.shape(), field.shape(), Json.of(row.state()).path(name), written)
                : written;
    }

    private JsonNode merged(String path, Shape old, Shape shape, JsonNode stored, JsonNode written) {
        var seen = Translation.known(shape, Translation.known(old, stored));
        if (written.isEmpty() || Equivalence.test(seen, Translation.known(shape, stored))) {
            return written;
        }
        if (Equivalence.test(seen, Translation.known(shape, written))) {
            return stored;
        }
        if (!(old instanceof Shape.Struct before && shape instanceof Shape.Struct record)) {
            // Nothing says which of the new elements is which of the old ones.
            throw steps.block("it would replace " + newest.name() + "." + path
                    + ", whose elements have values that it does not know");
        }
        var merged = Json.object();
        for (var field : record.fields()) {
            var name = field.name();
            var known = before.field(name);
            var value = known == null
                    ? stored.path(name)
                    : merged(path + "." + name, known.shape(), field.shape(), stored.path(name), written.path(name));
            if (!value.isMissingNode()) {
                merged.set(name, value);
            }
        }
        return merged;
    }
}

package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.file.FileIds;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.FileForm;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Translation;
import kontor.kernel.personal.Layout;
import kontor.kernel.personal.PersonalData;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.replay.Steps;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Change;
import org.jspecify.annotations.Nullable;

/** Checks the files that one write gives an entity: each must be the caller's, and a personal one must be no other person's. */
final class WrittenFiles {
    private final RunHost host;
    private final Steps steps;
    private final NounModel noun;
    private final String id;
    private final Map<String, List<String>> owners;
    private final List<Owned> reserved = new ArrayList<>();

    private record Owned(String file, String person) {}

    WrittenFiles(RunHost host, Steps steps, NounModel noun, String id) {
        this(host, steps, noun, id, Map.of());
    }

    /** For a part of a transaction. The store does not know yet which {@code owners} the transaction gives to other entities. */
    WrittenFiles(RunHost host, Steps steps, NounModel noun, String id, Map<String, List<String>> owners) {
        this.owners = owners;
        this.host = host;
        this.steps = steps;
        this.noun = noun;
        this.id = id;
    }

    /** Returns the answer to a write, or its refusal. */
    EntityAnswer around(EntityCommand command, Supplier<EntityAnswer> write) {
        var refusal = refusalOf(command);
        var answer = refusal == null ? write.get() : refusal;
        if (answer instanceof EntityAnswer.Refused) {
            release();
        }
        return answer;
    }

    /** Gives back the files that {@link #refusalOf} has reserved for their persons, because the write has not happened. */
    void release() {
        reserved.forEach(one -> host.await(host.store().releaseFile(one.file, one.person)));
    }

    /** Returns the refusal of a write, or null if it may give the entity its files. */
    EntityAnswer.@Nullable Refused refusalOf(EntityCommand command) {
        if (!mayHoldFiles()) {
            return null;
        }
        var inner = unwrapped(command);
        var values = Json.object().put("id", id);
        inner.forEach(one -> addValues(one, values));
        boolean isUpdate = inner.stream()
                .noneMatch(one -> one instanceof EntityCommand.Create || one instanceof EntityCommand.Put);
        var layout =
                PersonalData.holdsCopies(noun) ? null : steps.code().personal().ofNoun(noun.name());
        boolean changesOwner = layout != null && isUpdate && layout.namesOwnerIn(values);
        if (!changesOwner && FileIds.mentioned(values).isEmpty()) {
            return null;
        }
        var stored = steps.current(noun, id);
        JsonNode before = stored.exists() && stored.state() != null
                ? Translation.value(noun.shape(), stored.state())
                : Json.object();
        var refusal = refusalOfCaller(before, values);
        if (refusal == null && layout != null) {
            refusal = reserve(
                    layout,
                    before,
                    isUpdate
                            ? Json.object()
                                    .<ObjectNode>setAll((ObjectNode) before)
                                    .setAll(values)
                            : values);
        }
        return refusal;
    }

    // The first two conditions spare most writes the look at their shape.
    private boolean mayHoldFiles() {
        return (steps.code().personal().ofNoun(noun.name()) != null
                        || !steps.callerFiles().isEmpty())
                && FileForm.isWithin(noun.shape());
    }

    private static List<EntityCommand> unwrapped(EntityCommand command) {
        return switch (command) {
            case EntityCommand.IfVersion(var then, var _) -> unwrapped(then);
            case EntityCommand.WithoutRules(var then) -> unwrapped(then);
            case EntityCommand.Sequence(var commands) ->
                commands.stream().flatMap(one -> unwrapped(one).stream()).toList();
            default -> List.of(command);
        };
    }

    /** Collects the values that a command adds, arranged as they are in the entity. */
    private static void addValues(EntityCommand command, ObjectNode values) {
        switch (command) {
            case EntityCommand.Create(var state) -> values.setAll(state.deepCopy());
            case EntityCommand.Put(var state) -> values.setAll(state.deepCopy());
            case EntityCommand.Update(var changes, var _) -> changes.forEach(change -> add(change, values));
            default -> {}
        }
    }

    private static void add(EntityCommand.FieldChange change, ObjectNode values) {
        if (change.kind() == Change.Kind.APPEND) {
            (values.get(change.field()) instanceof ArrayNode list ? list : values.putArray(change.field()))
                    .add(change.value());
        } else if (change.kind() != Change.Kind.REMOVE) {
            values.set(change.field(), change.value().deepCopy());
        }
    }

    private EntityAnswer.@Nullable Refused refusalOfCaller(JsonNode before, JsonNode values) {
        var held = FileIds.declared(noun.shape(), before).values();
        var files = new FileSteps(host, steps);
        for (var file : FileIds.declared(noun.shape(), values).values()) {
            if (!held.contains(file)
                    && steps.callerFiles().isUnproven(file)
                    && files.refusalOfUse(file) instanceof Outcome.Refused(var code, var detail, var _)) {
                return new EntityAnswer.Refused(code, detail, List.of());
            }
        }
        return null;
    }

    private EntityAnswer.@Nullable Refused reserve(Layout layout, JsonNode before, JsonNode after) {
        var gained = owned(layout, after);
        gained.removeAll(owned(layout, before));
        for (var one : gained) {
            if (!reserve(one.file, one.person, new HashSet<>())) {
                return new EntityAnswer.Refused(
                        Code.FILE_OF_OTHER_PERSON.id(),
                        noun.name() + " '" + id + "': " + one.file
                                + " is a personal file of another person, and would be erased with"
                                + " them; upload it again, or store a copy made with StoredFile.create",
                        List.of());
            }
        }
        return null;
    }

    // Entities may belong to each other.
    private boolean reserve(String file, String person, Set<String> followed) {
        var behind = owners.get(person);
        if (behind != null && followed.add(person)) {
            return behind.stream().anyMatch(owner -> reserve(file, owner, followed));
        }
        return host.await(host.store().reserveFile(file, person)) && reserved.add(new Owned(file, person));
    }

    private Set<Owned> owned(Layout layout, JsonNode state) {
        var owned = new LinkedHashSet<Owned>();
        layout.forEach(
                state,
                null,
                (person, value) -> FileIds.heldIn(
                                value,
                                () -> FileIds.declared(noun.shape(), state).values())
                        .forEach(file -> owned.add(new Owned(file, person))));
        return owned;
    }
}

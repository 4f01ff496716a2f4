package kontor.kernel.entity;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.entity.EntityCommand.FieldChange;
import kontor.kernel.model.Json;
import kontor.kernel.model.Misfits;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Translation;
import kontor.sdk.words.Change;
import org.jetbrains.annotations.ApiStatus;

/**
 * Turns a command of another release into one for the current noun. Fields that are gone are ignored; new ones are left
 * alone.
 */
public final class CommandTranslation {
    private CommandTranslation() {}

    /** Translates a command for this noun. */
    public static EntityCommand to(NounModel noun, EntityCommand command) {
        return switch (command) {
            case EntityCommand.Create(var state) -> new EntityCommand.Create(Entities.migrated(noun, state));
            case EntityCommand.Put(var state) -> put(noun, Translation.members(noun.shape(), state));
            case EntityCommand.Update(var changes, var create) ->
                new EntityCommand.Update(changes(noun, changes), create);
            case EntityCommand.IfVersion(var then, var version) -> new EntityCommand.IfVersion(to(noun, then), version);
            case EntityCommand.WithoutRules(var then) -> new EntityCommand.WithoutRules(to(noun, then));
            case EntityCommand.Sequence(var commands) ->
                new EntityCommand.Sequence(
                        commands.stream().map(one -> to(noun, one)).toList());
            case EntityCommand.Prepare(var then, var transaction, var coordinator, var waits) ->
                new EntityCommand.Prepare(to(noun, then), transaction, coordinator, waits);
            // A condition is translated when it is tested.
            case EntityCommand.Delete _, EntityCommand.Purge _, EntityCommand.Require _, EntityCommand.Expect _ ->
                command;
        };
    }

    private static EntityCommand put(NounModel noun, ObjectNode state) {
        var given =
                noun.fields().stream().filter(field -> state.has(field.name())).toList();
        if (given.size() == noun.fields().size()) {
            return new EntityCommand.Put(Entities.migrated(noun, state));
        }
        var changes = given.stream()
                .map(field -> new FieldChange(field.name(), Change.Kind.SET, state.get(field.name())))
                .toList();
        return new EntityCommand.Update(changes(noun, changes), true);
    }

    /** Translates changes for this noun. */
    public static List<FieldChange> changes(NounModel noun, List<FieldChange> changes) {
        var translated = new ArrayList<FieldChange>(changes.size());
        for (var change : changes) {
            var field = noun.field(change.field());
            if (field != null) {
                var shape = change.kind() != Change.Kind.SET && field.shape() instanceof Shape.ListOf(var element)
                        ? element
                        : field.shape();
                translated.add(new FieldChange(field.name(), change.kind(), Translation.known(shape, change.value())));
            }
        }
        return translated;
    }

    /** Returns the fields that an older release's upsert would invent in a new entity, because their migration has been removed. */
    @ApiStatus.Internal
    public static List<Misfits.Misfit> gapsIfNew(NounModel old, NounModel noun, EntityCommand translated) {
        return switch (translated) {
            case EntityCommand.Update update
            when update.create() ->
                Misfits.unreadable(noun.shape(), Json.object()).stream()
                        .filter(misfit -> old.field(misfit.path()) == null
                                && noun.field(misfit.path()) instanceof Shape.FieldShape field
                                && Shape.Fill.REMOVED.equals(field.evolution().fill()))
                        .toList();
            case EntityCommand.Prepare prepare -> gapsIfNew(old, noun, prepare.command());
            case EntityCommand.Sequence(var commands) ->
                commands.stream()
                        .flatMap(one -> gapsIfNew(old, noun, one).stream())
                        .toList();
            default -> List.of();
        };
    }

    /** Returns the values in a translated command that the noun cannot hold, such as a constant that was removed. */
    public static List<Misfits.Misfit> misfits(NounModel noun, EntityCommand command) {
        return switch (command) {
            case EntityCommand.Create(var state) -> Misfits.unreadable(noun.shape(), state);
            case EntityCommand.Put(var state) -> Misfits.unreadable(noun.shape(), state);
            case EntityCommand.Update(var changes, var _) -> {
                var set = Json.object();
                changes.stream()
                        .filter(change -> change.kind() == Change.Kind.SET)
                        .forEach(change -> set.set(change.field(), change.value()));
                yield Misfits.unreadable(noun.shape(), set).stream()
                        .filter(misfit -> set.has(misfit.path().split("\\.", 2)[0]))
                        .toList();
            }
            case EntityCommand.WithoutRules(var then) -> misfits(noun, then);
            case EntityCommand.Prepare prepare -> misfits(noun, prepare.command());
            case EntityCommand.Sequence(var commands) ->
                commands.stream().flatMap(one -> misfits(noun, one).stream()).toList();
            case EntityCommand.IfVersion _,
                    EntityCommand.Delete _,
                    EntityCommand.Purge _,
                    EntityCommand.Require _,
                    EntityCommand.Expect _ -> List.of();
        };
    }
}

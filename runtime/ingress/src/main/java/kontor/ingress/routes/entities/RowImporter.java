package kontor.ingress.routes.entities;

import static kontor.kernel.access.Permission.Operation.ADMINISTER;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import kontor.ingress.http.Prefer;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.FileRights;
import kontor.kernel.Names;
import kontor.kernel.access.Permission;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.message.Admission;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Futures;
import kontor.kernel.shard.WriteForecast;
import kontor.kernel.where.Matching;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Imports the rows of one request: compares each with its entity, and writes the differences. */
final class RowImporter {
    /** A row is compared again if the entity was written concurrently, up to this many times in all. */
    private static final int MAX_ATTEMPTS = 8;

    /** The refusals that mean that the entity has changed since it was read. */
    private static final Set<String> CONFLICTS =
            Code.ids(Code.NO_ENTITY, Code.ENTITY_EXISTS, Code.ENTITY_DELETED, Code.OTHER_VERSION);

    private final ApiContext context;
    private final NounModel noun;
    private final Source source;
    private final @Nullable DryRun dryRun;

    /** Creates an importer, which only pretends to write if there is a {@code dryRun}. */
    RowImporter(ApiContext context, NounModel noun, Source source, @Nullable DryRun dryRun) {
        this.context = context;
        this.noun = noun;
        this.source = source;
        this.dryRun = dryRun;
    }

    /**
     * The origin of an import's rows.
     *
     * @param name the name of the file; the cause of each write begins with it
     * @param by the caller's name; null if the caller is anonymous
     * @param traceparent the caller's trace context
     * @param noRules whether the writes start no rules
     * @param edits what to do with a row that would undo an edit; null leaves it to the edition
     * @param newIds what to do with a row whose id the store does not know
     * @param files the files that the caller may name
     */
    record Source(
            String name,
            @Nullable String by,
            @Nullable String traceparent,
            boolean noRules,
            Edit.@Nullable Choice edits,
            NewIds newIds,
            FileRights files) {}

    /** A purge or an expiry keeps not even a hash of an id in the end, so after one any unknown id may be that of a removed entity. */
    enum NewIds {
        CERTAIN,
        NAMED,
        HELD_BACK
    }

    /** An entity, and what a row would write to it. */
    record Compared(EntityState now, ObjectNode wanted, boolean isErased) {}

    /**
     * A first look at a row.
     *
     * @param keys what it may compete for with others: its id, and the unique values that it has or wants. Rows that share one must be
     *     imported in their order
     * @param compared null if the keys have needed no comparison, or it has failed
     */
    record Look(List<Object> keys, @Nullable Compared compared) {}

    Look look(JsonNode row) {
        var keys = new ArrayList<Object>(List.of(row.path("id").asText("")));
        if (UniqueValues.any(noun) && row instanceof ObjectNode object) {
            try {
                var compared = compare(context.entity(noun, id(noun, row)), object);
                keys.addAll(UniqueValues.held(noun, compared.now));
                keys.addAll(UniqueValues.held(noun, changed(compared.now, compared.wanted)));
                return new Look(keys, compared);
            } catch (KontorException _) {
                // The row is refused when its turn comes.
            }
        }
        return new Look(keys, null);
    }

    private Compared compare(EntityState now, ObjectNode row) {
        if (!row.has(Names.VERSION)) {
            var compared = compareFields(now, row);
            // A fact whose id is taken is more likely a mistake in the file than a correction.
            if (noun.fact() && now.exists() && !compared.wanted.isEmpty()) {
                throw new KontorException(
                        Code.ENTITY_EXISTS,
                        "it already exists with other values, and an import never changes a fact by its id alone."
                                + " Use another id, or correct this " + noun.name() + " by adding " + Names.VERSION
                                + " with the value " + now.version());
            }
            return compared;
        }
        var fields = row.deepCopy();
        var version = fields.remove(Names.VERSION);
        if (!version.isIntegralNumber() || !version.canConvertToLong() || version.longValue() < 0) {
            throw Refusal.at(
                    Code.BODY_MISFIT, "/" + Names.VERSION, "expected the entity's version, or 0 for a new one");
        }
        long expected = version.longValue();
        if (expected == now.version()) {
            return compareFields(now, fields);
        }
        // Equal values alone do not show that the row has been imported: another write may have led to them.
        if (now.exists() && isImportedAfter(id(noun, row), expected)) {
            var compared = compareFields(now, fields);
            if (compared.wanted.isEmpty()) {
                return compared;
            }
        }
        throw new KontorException(
                Code.OTHER_VERSION,
                "it has changed since the file was made: it is at version " + now.version() + ", not " + expected
                        + ". Make the file again, or look at its history, and correct the row's values and its "
                        + Names.VERSION);
    }

    private boolean isImportedAfter(String id, long version) {
        return Futures.await(context.store().history(noun.name(), id, version, 1)).stream()
                .anyMatch(EditFinder::isImport);
    }

    private Compared compareFields(EntityState now, ObjectNode given) {
        var row = RowMerge.renamed(noun.shape(), given);
        var erased = ErasedRows.state(context, noun, row);
        if (erased == null) {
            return new Compared(now, RowMerge.of(noun, now, row), false);
        }
        if (!now.exists()) {
            // The rules expect the values, so none may start.
            source.files.call().require(Permission.noun(ADMINISTER, noun.name()));
            return new Compared(now, erased, true);
        }
        var rest = row.deepCopy();
        var layout = Objects.requireNonNull(context.model().personal().ofNoun(noun.name()));
        rest.properties()
                .removeIf(field -> layout.covers(field.getKey())
                        && erased.path(field.getKey()).equals(Matching.at(now.state(), field.getKey())));
        return new Compared(now, RowMerge.of(noun, now, rest), false);
    }

    private static EntityState changed(EntityState now, ObjectNode wanted) {
        var state = now.exists() && now.state() != null ? now.state().deepCopy() : Json.object();
        return new EntityState(now.version() + 1, now.createdAt(), now.updatedAt(), false, state.setAll(wanted), "");
    }

    /** Returns the row's outcome: created, changed, unchanged, kept or refused. A comparison is given if no earlier row can have outdated it. */
    RowOutcome outcome(JsonNode row, @Nullable Compared known) {
        try {
            return importRow(id(noun, row), (ObjectNode) row, dryRun == null ? known : null);
        } catch (KontorException refusal) {
            return RowOutcome.refused(row, refusal, null, null);
        }
    }

    private RowOutcome importRow(String id, ObjectNode row, @Nullable Compared known) {
        for (int attempt = 1; ; attempt++) {
            var compared = attempt == 1 && known != null ? known : compareWithLatest(id, row);
            var now = compared.now;
            var wanted = compared.wanted;
            if (wanted.isEmpty() && now.exists()) {
                return RowOutcome.taken(id, RowOutcome.Kind.UNCHANGED, now.version(), null, List.of());
            }
            // The write demands the version that was compared, so it cannot undo a later edit.
            var edit = row.has(Names.VERSION) ? null : edit(id, now, wanted);
            if (edit != null && source.edits == Edit.Choice.KEEP) {
                return RowOutcome.taken(id, RowOutcome.Kind.KEPT, now.version(), null, List.of())
                        .with(edit);
            }
            // A value that nobody has changed since its creation is one that a corrected export may replace.
            if (edit != null && edit.kind() != Edit.Kind.CREATED && protectsEdits()) {
                return RowOutcome.refused(row, undoing(edit), null, null).with(edit);
            }
            boolean mayReturn = (now.version() == 0 || Tombstone.is(now))
                    && source.newIds != NewIds.CERTAIN
                    && !row.has(Names.VERSION);
            if (mayReturn && source.newIds == NewIds.HELD_BACK) {
                return RowOutcome.refused(row, returning(), null, null);
            }
            var write = source.files.admit(message(id, compared), "");
            try {
                var outcome = change(write, now, wanted).with(edit).perhapsPurgedIf(mayReturn);
                return compared.isErased ? outcome.ofErasedPerson() : outcome;
            } catch (KontorException refusal) {
                var owners = Code.VALUE_TAKEN.is(refusal.code()) ? owners(now, wanted) : null;
                // An owner may have given up its value since the refusal.
                var mayPass = owners == null ? CONFLICTS.contains(refusal.code()) : owners.isEmpty();
                if (!mayPass || attempt == MAX_ATTEMPTS) {
                    // A rule that listens to everything hears of a write that its entity refuses, too.
                    var rules = dryRun == null ? null : dryRun.rules(new WriteForecast(now, List.of(write)));
                    return RowOutcome.refused(row, refusal, owners, rules);
                }
            }
        }
    }

    private Compared compareWithLatest(String id, ObjectNode row) {
        var now = dryRun == null ? context.entity(noun, id) : dryRun.entity(id);
        // A row that will not be written need not fit, and its deletion is what the caller must hear of.
        var staysDeleted = now.deleted() && now.state() != null && !row.has(Names.VERSION) && protectsEdits();
        return staysDeleted ? new Compared(now, Json.object(), false) : compare(now, row);
    }

    private @Nullable Edit edit(String id, EntityState now, ObjectNode wanted) {
        return dryRun == null ? EditFinder.find(context.store(), noun, id, now, wanted) : dryRun.edit(id, now, wanted);
    }

    private boolean protectsEdits() {
        return source.edits == null
                ? context.model().editionOf(noun).protectsEditsFromImports()
                : source.edits == Edit.Choice.KEEP;
    }

    private static KontorException undoing(Edit edit) {
        var what = edit.kind() == Edit.Kind.DELETED
                ? "it was deleted in Kontor at " + edit.time()
                : "it was changed in Kontor since it was created or imported (" + String.join(", ", edit.fields())
                        + " at " + edit.time() + ")";
        return new KontorException(
                Code.IMPORT_UNDOES_EDIT,
                what + ", and the row would undo that. Say --keep-edits or --overwrite-edits"
                        + " (over HTTP, ?edits=keep or ?edits=overwrite)");
    }

    private KontorException returning() {
        return new KontorException(
                Code.IMPORT_MAY_UNDO_PURGE,
                "its id may be that of a " + noun.name() + " that was purged or has expired."
                        + " If the row is new, import it without --hold-new (over HTTP, without ?holdNew=true)");
    }

    private RowOutcome change(Message write, EntityState now, ObjectNode wanted) {
        var kind = now.exists() ? RowOutcome.Kind.CHANGED : RowOutcome.Kind.CREATED;
        long version = dryRun == null ? write(write) : now.version();
        var rules = dryRun == null ? null : dryRun.write(now, write);
        var frees = now.exists() && UniqueValues.any(noun)
                ? UniqueValues.givenUp(noun, now, changed(now, wanted)).stream()
                        .map(UniqueValues.Value::field)
                        .toList()
                : List.<String>of();
        return RowOutcome.taken(write.subject(), kind, version, rules, frees);
    }

    /** Returns, by field, the entities that have the unique values which a row wants. */
    private Map<String, String> owners(EntityState now, ObjectNode wanted) {
        var owners = new LinkedHashMap<String, String>();
        for (var value : UniqueValues.gained(noun, now, changed(now, wanted))) {
            var owner =
                    dryRun == null ? owner(context, noun, value, id -> context.entity(noun, id)) : dryRun.owner(value);
            if (owner != null) {
                owners.put(value.field(), owner);
            }
        }
        return owners;
    }

    /** Returns the id of the entity that has a unique value, or null. A claim alone may be left over from a crash. */
    static @Nullable String owner(
            ApiContext context, NounModel noun, UniqueValues.Value value, Function<String, EntityState> entities) {
        return Futures.await(context.store().claimant(UniqueValues.claim(noun, "", value, 0)))
                .filter(id -> UniqueValues.held(noun, entities.apply(id)).contains(value))
                .orElse(null);
    }

    private static String id(NounModel noun, JsonNode row) {
        if (!row.isObject()) {
            throw Refusal.at(Code.BODY_MISFIT, "", "expected an object with fields of " + noun.name());
        }
        var id = row.get("id");
        if (id == null || !id.isTextual()) {
            throw Refusal.at(Code.BODY_MISFIT, "/id", "missing; expected the id as text, which identifies the row");
        }
        Admission.checkId(id.textValue(), "/id");
        return id.textValue();
    }

    // --- writing

    private Message message(String id, Compared compared) {
        boolean noRules = source.noRules || compared.isErased;
        var write = usualMessage(id, compared.now, compared.wanted, noRules);
        return noRules ? HttpWrite.withoutRules(write) : write;
    }

    private Message usualMessage(String id, EntityState now, ObjectNode wanted, boolean noRules) {
        var key = EditFinder.KEY_PREFIX
                + source.name
                + (noRules ? "/no-rules/" : "/")
                + context.ids().next();
        var version = now.exists() ? now.version() : null;
        var asked = new HttpWrite.Asked(key, context.clock().instant(), source.by, version, source.traceparent);
        if (!now.exists()) {
            return now.version() == 0 && protectsEdits()
                    ? HttpWrite.createFirst(noun, id, wanted, asked)
                    : HttpWrite.createChecked(noun, id, wanted, asked);
        }
        var changes = Json.object();
        wanted.properties().forEach(field -> changes.putObject(field.getKey()).set("$set", field.getValue()));
        return HttpWrite.update(noun, id, changes, asked);
    }

    /** Submits a write, and returns the entity's new version. */
    private long write(Message message) {
        var admitted = context.submitter().submit(message, Prefer.MAX_WAIT, true);
        return switch (admitted.answer()) {
            case Outcome.Done(var value)
            when value.path("status").asInt() < 400 -> value.path("version").asLong();
            case Outcome.Done(var value)
            when Code.OTHER_VERSION.is(value.path("code").asText())
                    && value.path("detail").asText().contains("not at version " + HttpWrite.NO_VERSION) ->
                throw new KontorException(
                        Code.NO_RULES_UNKNOWN,
                        "the node that holds this row is too old for an import without rules, and has written nothing;"
                                + " upgrade every node first");
            case Outcome.Done(var value) ->
                throw new Refusal(
                        value.path("code").asText(), value.path("detail").asText(), WriteRoutes.problems(value));
            case Outcome.Refused(var code, var detail, var _) -> throw new KontorException(code, detail);
            case null ->
                throw new KontorException(
                        Code.NODE_UNAVAILABLE,
                        "the write was accepted, but has not finished yet; send the row again to see its outcome");
        };
    }
}

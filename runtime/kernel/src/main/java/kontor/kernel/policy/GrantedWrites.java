package kontor.kernel.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.FixedValues;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Queries;
import kontor.kernel.run.Refusals;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Change;

/**
 * Builds the writes that a caller makes under a policy. An update or a deletion carries its condition to the entity, which decides it
 * together with the write. Blocks while it reads rows.
 */
public final class GrantedWrites {
    /** These refusals are about the caller's own row and values, or about an id that it has given. */
    private static final Set<String> HARMLESS = Code.ids(
            Code.VALUE_MISFIT,
            Code.OTHER_VERSION,
            Code.ENTITY_EXISTS,
            Code.INVOICE_PROTECTED,
            Code.FILE_OF_OTHER_PERSON,
            Code.WRITE_OF_FORGOTTEN);

    private static final Set<String> OUTSIDE = Code.ids(Code.CONDITION_NOT_MET, Code.NO_ENTITY, Code.ENTITY_DELETED);

    private final Grants grants;
    private final Queries store;
    private final NamedRows named;
    private final NounModel noun;
    private final String id;
    private final Retries retries;
    private final String source;

    /** Prepares the writes to one entity, as messages from the caller's source. */
    public GrantedWrites(Model model, Grants grants, Queries store, NounModel noun, String id, String source) {
        this.grants = grants;
        this.store = store;
        this.named = new NamedRows(model, grants, store);
        this.noun = noun;
        this.id = id;
        this.retries = new Retries(model, store);
        this.source = source;
    }

    /** Returns a creation. A field that is tied to a claim with one value may be left out. Refused with KON-1656 outside the grants. */
    public Message create(JsonNode body, HttpWrite.Asked asked) {
        KontorException misfit = null;
        for (var part : parts("create", Grant.Rows::creates)) {
            Message write;
            try {
                write = HttpWrite.create(noun, id, completed(part.grant(), body), asked)
                        .from(source);
            } catch (Refusal e) {
                misfit = misfit == null ? e : misfit;
                continue;
            }
            var state = (ObjectNode) write.data().get("entity");
            if (Matching.test(part.rows(), noun, id, new EntityState(1, asked.now(), asked.now(), false, state, ""))) {
                retries.checkUnlessRepeated(write, () -> {
                    named.requireReferences(part.grant(), noun.shape(), state, Json.object(), "");
                    refuseUnlessNew(asked);
                });
                return write;
            }
            if (retries.isRepeated(write)) {
                return write;
            }
        }
        throw misfit != null ? misfit : outside();
    }

    private void refuseUnlessNew(HttpWrite.Asked asked) {
        // A precondition on a creation could only reveal the version of a foreign row.
        if (asked.ifMatch() != null) {
            throw new KontorException(Code.OTHER_VERSION, "a new entity has no version; leave If-Match out");
        }
        // The id of a deleted row stays with its owner, who keeps its history and may have references to it.
        var entity = Futures.await(store.entity(noun.name(), id)).orElse(EntityState.NONE);
        if (entity.deleted()
                && !Tombstone.is(entity)
                && grants.writable(noun).show(id, entity).state() == null) {
            throw new KontorException(
                    Code.ENTITY_EXISTS, "the id '" + id + "' of " + noun.name() + " is taken; use another one");
        }
    }

    private JsonNode completed(Grant.Rows grant, JsonNode body) {
        if (!(body instanceof ObjectNode given)) {
            return body;
        }
        var state = Translation.members(noun.shape(), given);
        var fixed = new FixedValues(noun.shape());
        for (var field : grant.claimed()) {
            if (!field.path().equals("id") && Matching.at(state, field.path()).isNull()) {
                var value = field.chosen(Json.of(null), grants.claims(), field.pointer());
                fixed.fix(field.path(), field.isList() ? Json.list().add(value) : value);
            }
        }
        return fixed.appliedTo(state);
    }

    /** Returns an update. Refused with KON-2404 for a foreign row, and with KON-1656 for a field that no grant lets the caller change. */
    public Message update(JsonNode body, HttpWrite.Asked asked) {
        var write = HttpWrite.update(grants.scope(noun).noun(), id, body, asked);
        var changes = HttpWrite.changes(write.data().get("changes"));
        var fields = changes.stream().map(EntityCommand.FieldChange::field).toList();
        var parts = parts(
                "change " + String.join(", ", fields) + " of",
                grant -> grant.writes() && fields.stream().allMatch(grant::covers));
        var values = Json.object();
        changes.stream()
                .filter(change -> change.kind() != Change.Kind.REMOVE)
                .forEach(change -> values.set(
                        change.field(),
                        change.kind() == Change.Kind.APPEND ? Json.list().add(change.value()) : change.value()));
        return guarded(write, parts, values);
    }

    /** Returns a deletion. Refused like {@link #update}. */
    public Message delete(HttpWrite.Asked asked) {
        var parts = parts("delete", grant -> grant.writes() && grant.only() == null);
        return guarded(HttpWrite.delete(noun, id, asked), parts, Json.object());
    }

    // Nothing is stored for an attempt on a foreign row.
    private Message guarded(Message write, List<RowScope.Part> parts, JsonNode values) {
        var entity = Futures.await(store.entity(noun.name(), id)).orElse(EntityState.NONE);
        var records = List.of(Json.of(entity.state()), values);
        var exact = parts.stream()
                .map(part -> new RowScope.Part(
                        part.grant(),
                        part.grant().filter(field -> field.spelledAsIn(records, grants.claims())),
                        part.clock()))
                .toList();
        var guarded =
                HttpWrite.within(write, Filters.json(RowScope.anyOf(exact))).from(source);
        retries.checkUnlessRepeated(guarded, () -> {
            var before = grants.scope(noun).show(id, entity).state();
            if (before == null) {
                throw NamedRows.missing(noun, id, "");
            }
            named.requireReferences(parts.getFirst().grant(), noun.shape(), values, before, "");
        });
        return guarded;
    }

    private List<RowScope.Part> parts(String action, Predicate<Grant.Rows> suits) {
        var parts = grants.parts(grants.on(noun.name()).filter(suits));
        if (parts.isEmpty()) {
            throw new KontorException(
                    Code.DENIED_BY_POLICY, "no policy lets this caller " + action + " a " + noun.name());
        }
        return parts;
    }

    private KontorException outside() {
        return new KontorException(
                Code.DENIED_BY_POLICY,
                noun.name() + " '" + id
                        + "' is not among the rows that this caller may write, or would not be after the write; keep the fields that make it the caller's");
    }

    /** Returns the refusal of a write by its entity, without anything about other rows. */
    public KontorException shown(Refusal refusal) {
        var code = refusal.code();
        if (HARMLESS.contains(code)) {
            return refusal;
        }
        if (Code.VALUE_TAKEN.is(code) && !refusal.problems().isEmpty()) {
            return Refusal.at(
                    code,
                    refusal.problems().getFirst().pointer(),
                    "the value must be unique, and is taken; choose another one");
        }
        if (!OUTSIDE.contains(code)) {
            return new KontorException(code, Refusals.withoutDetails(code));
        }
        var now = grants.scope(noun).read(store, id);
        if (now.state() == null) {
            return NamedRows.missing(noun, id, "");
        }
        return Code.CONDITION_NOT_MET.is(code) ? outside() : refusal;
    }
}

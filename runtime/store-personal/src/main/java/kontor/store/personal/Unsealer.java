package kontor.store.personal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.Pass;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Erased;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.personal.Erasure;
import kontor.kernel.personal.PersonalData;
import kontor.kernel.personal.Persons;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.RunBrief;
import kontor.kernel.port.Store.RunWithSteps;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepArguments;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import org.jspecify.annotations.Nullable;

/** Decrypts the result of one read. A sealed value names its keys, so no model is needed. An erased value becomes null. */
final class Unsealer {
    private static final JsonNode NO_ROW = Json.parseOwn("{\"id\":{\"$in\":[]}}");

    private final Seals seals;
    private final Set<String> destroyed = new TreeSet<>();
    private final boolean opensQuotations;
    private int erased;

    Unsealer(Seals seals) {
        this(seals, false);
    }

    Unsealer(Seals seals, boolean opensQuotations) {
        this.seals = seals;
        this.opensQuotations = opensQuotations;
    }

    /** Returns the names of the destroyed keys that were encountered so far. */
    Set<String> destroyed() {
        return destroyed;
    }

    JsonNode json(JsonNode stored) {
        if (seals.isSealed(stored.textValue())) {
            var value = seals.open(stored.textValue());
            if (value != null) {
                return json(value);
            }
            erased++;
            seals.names(stored.textValue()).stream()
                    .filter(seals.keys()::isForgotten)
                    .forEach(destroyed::add);
            return NullNode.getInstance();
        }
        if (stored.isArray()) {
            var list = Json.list();
            stored.forEach(element -> list.add(json(element)));
            return list;
        }
        if (stored.isObject()) {
            var object = Json.object();
            stored.properties().forEach(member -> object.set(member.getKey(), json(member.getValue())));
            return object;
        }
        return opensQuotations && stored.isTextual() ? Json.of(seals.unquote(stored.textValue())) : stored;
    }

    private String text(String stored, String standIn) {
        return seals.isSealed(stored) ? json(Json.of(stored)).asText(standIn) : stored;
    }

    // --- entities

    EntityState entity(@Nullable NounModel noun, EntityState stored) {
        if (stored.state() == null) {
            return stored;
        }
        var fields = fields(noun, stored.state());
        return new EntityState(
                stored.version(),
                stored.createdAt(),
                stored.updatedAt(),
                stored.deleted(),
                noun == null ? fields : Entities.normal(noun, fields),
                stored.hash());
    }

    EntityRow row(@Nullable NounModel noun, EntityRow stored) {
        return new EntityRow(stored.id(), entity(noun, stored.entity()));
    }

    /** Decrypts a row without its noun, and marks what was erased, because that cannot be told from a value that was never set. */
    JsonNode storedRow(String table, JsonNode stored) {
        var row = Json.object();
        for (var member : stored.properties()) {
            int before = erased;
            row.set(member.getKey(), json(member.getValue()));
            if (erased > before) {
                row.withArrayProperty(Erased.FIELDS).add(member.getKey());
            }
        }
        var person = Persons.of(table, stored.path("id").asText());
        if (seals.keys().isKnownAsForgotten(person)
                && seals.keys().isForgotten(seals.keys().spent().currentKey(person))) {
            row.withArrayProperty(Erased.FIELDS).add("id");
        }
        return row;
    }

    EntityEvent event(@Nullable NounModel noun, EntityEvent stored) {
        var key = new StepKey(
                stored.key().run(), stored.key().step(), text(stored.key().hash(), Erasure.HASH));
        return new EntityEvent(
                stored.version(),
                stored.time(),
                stored.kind(),
                fields(noun, stored.change()),
                stored.cause(),
                key,
                stored.hash());
    }

    // Code that reads built-in nouns relies on their required text fields being present.
    private ObjectNode fields(@Nullable NounModel noun, ObjectNode stored) {
        var fields = (ObjectNode) json(stored);
        if (noun != null && PersonalData.holdsCopies(noun)) {
            noun.fields().stream()
                    .filter(field ->
                            field.required() && stored.hasNonNull(field.name()) && !fields.hasNonNull(field.name()))
                    .forEach(field -> fields.put(field.name(), Erasure.TEXT));
        }
        return fields;
    }

    // --- messages

    Message message(Message stored) {
        var page = EachPage.in(stored);
        if (page != null) {
            var prefix = page.prefix() == null ? null : steps(page.prefix());
            return EachPages.with(stored, page, message(page.message()), prefix);
        }
        int before = erased;
        var data = json(stored.data());
        var hash = text(stored.hash(), Erasure.HASH);
        return stored.as(stored.type(), data).identifiedBy(erased == before ? hash : Erasure.HASH);
    }

    LoggedMessage logged(LoggedMessage stored) {
        var runs = stored.runs().stream()
                .map(run -> new RunBrief(run.id(), run.rule(), run.state(), result(run.result()), error(run.error())))
                .toList();
        return new LoggedMessage(stored.position(), message(stored.message()), runs);
    }

    Due due(Due stored) {
        return stored.message() == null ? stored : new Due(stored.at(), stored.run(), message(stored.message()));
    }

    private Envelope envelope(Envelope stored) {
        return switch (stored) {
            case Envelope.Sent(var message, var stamp) -> new Envelope.Sent(message(message), stamp);
            case Envelope.Reply(var run, var step, var outcome) -> new Envelope.Reply(run, step, outcome(outcome));
            case Envelope.PageDone done ->
                done.branch() == null
                        ? done
                        : done.of(done.branch().with(outcome(done.branch().outcome())));
            case Envelope.PageCancelled _, Envelope.Flow _, Envelope.Transaction _ -> stored;
        };
    }

    // --- runs

    RunRecord run(RunRecord stored) {
        return stored.with(
                stored.state(), stored.endedAt(), stored.wakeAt(), error(stored.error()), result(stored.result()));
    }

    ActiveRun active(ActiveRun stored) {
        return new ActiveRun(run(stored.run()), message(stored.message()), steps(stored.steps()));
    }

    RunWithSteps withSteps(RunWithSteps stored) {
        return new RunWithSteps(run(stored.run()), steps(stored.steps()), stored.cause());
    }

    List<StepRecord> steps(List<StepRecord> stored) {
        return stored.stream().map(this::step).toList();
    }

    private StepRecord step(StepRecord stored) {
        int before = erased;
        // A step is whole without the digests of its arguments.
        var request = (StepArguments.areIn(stored) ? new Unsealer(seals) : this).json(stored.request());
        var outcome = stored.outcome() == null ? null : outcome(stored.outcome());
        var hash = text(stored.hash(), Erasure.HASH);
        return new StepRecord(
                stored.index(),
                stored.kind(),
                stored.target(),
                erased == before ? hash : Erasure.HASH,
                request,
                outcome,
                stored.startedAt(),
                stored.endedAt(),
                stored.attempts());
    }

    private Outcome outcome(Outcome stored) {
        return switch (stored) {
            case Outcome.Done(var value) -> new Outcome.Done(json(value));
            case Outcome.Refused(var code, var detail, var trace) ->
                new Outcome.Refused(code, text(detail, Erasure.TEXT), trace == null ? null : stackTrace(trace));
        };
    }

    // No replay needs it, so its erasure does not count as that of a value.
    private @Nullable String stackTrace(String stored) {
        return new Unsealer(seals).json(Json.of(stored)).textValue();
    }

    private Outcome.@Nullable Refused error(Outcome.@Nullable Refused stored) {
        return stored == null ? null : (Outcome.Refused) outcome(stored);
    }

    private @Nullable JsonNode result(@Nullable JsonNode stored) {
        return stored == null ? null : json(stored);
    }

    /** A wait for an erased value matches no message. */
    Waiting waiting(Waiting stored) {
        var equals = new LinkedHashMap<>(stored.equals());
        equals.replaceAll((_, value) -> text(value, Json.text(Json.of(Erasure.TEXT))));
        return new Waiting(
                stored.run(), stored.step(), stored.shard(), equals, stored.since(), stored.type(), stored.address());
    }

    /** An {@code each} whose condition is erased visits no more rows. */
    EachState each(EachState stored) {
        var where = json(stored.where());
        return stored.with(where.isNull() ? NO_ROW : where);
    }

    ShardSnapshot shard(ShardSnapshot stored) {
        return new ShardSnapshot(
                stored.shard(),
                stored.sequence(),
                stored.active().stream().map(this::active).toList(),
                stored.pending().stream().map(this::message).toList(),
                stored.outbox().stream()
                        .map(one -> new ShardSnapshot.Outgoing(one.to(), one.sequence(), envelope(one.envelope())))
                        .toList(),
                stored.posted(),
                stored.taken(),
                stored.delayed().stream()
                        .map(one -> new ShardSnapshot.DelayedMessage(message(one.message()), one.due()))
                        .toList(),
                stored.each().stream()
                        .map(one -> new ShardSnapshot.OpenEach(one.run(), one.step(), each(one.state())))
                        .toList(),
                stored.schedules(),
                stored.waiting().stream().map(this::waiting).toList(),
                stored.pages().stream()
                        .map(one -> new ShardSnapshot.OpenPage(
                                message(one.message()), one.open(), one.completed(), one.failed()))
                        .toList(),
                stored.flow().stream().map(this::flow).toList(),
                stored.sleepers(),
                stored.listed());
    }

    private FlowRow flow(FlowRow stored) {
        if (stored instanceof TransactionRow.Reservation reservation) {
            return reservation.withState(state -> (ObjectNode) json(state));
        }
        return stored instanceof Pass pass && pass.end() instanceof Outcome.Refused error
                ? pass.ending(outcome(error))
                : stored;
    }
}

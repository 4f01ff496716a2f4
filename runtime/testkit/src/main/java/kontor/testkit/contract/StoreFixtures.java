package kontor.testkit.contract;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kontor.kernel.entity.Decision;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.Stored.Caused;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.message.Cause;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.TransactionLink;
import kontor.kernel.message.TransactionSignal;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shapes;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.sdk.words.Noun;
import org.jspecify.annotations.Nullable;

/** The contract's test data: things, messages and runs, with fixed times. */
public final class StoreFixtures {
    /** The noun of the contract. */
    public static final NounModel THING = noun("Thing", Thing.class);
    /** How many shards the contract uses. */
    public static final int SHARDS = 8;
    /** The time from which all fixtures count. */
    public static final Instant START = Instant.parse("2026-11-01T00:00:00.123456789Z");

    /** A {@code traceparent}, which every stored cause must preserve. */
    static final String PLACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    /** The link of a transaction, which every store must preserve. */
    static final TransactionLink LINK =
            new TransactionLink(new EntityVersion("Thing", "Zoë/1", 5_000_000_000L), Map.of());

    private StoreFixtures() {}

    /** Returns a row of each kind that a transaction leaves in a shard while it is under way. */
    static List<FlowRow> transactionRows() {
        var cause = Cause.ofStep("r-1", 1).partOf(new TransactionLink(null, Map.of("Order/o", List.of("person"))));
        var change = new TransactionRow.PlannedChange(thing("{'id':'a','price':2.50}"), List.of("price"), 1, at(5));
        var links = List.of(
                new TransactionSignal.Link(new EntityVersion("Thing", "a", 3), new EntityVersion("Thing", "p", 2)));
        return List.of(
                new TransactionRow.Reservation("r-1.f", 3, new EntityVersion("Thing", "a", 2), cause, change, at(6)),
                new TransactionRow.Reservation("r-1.f", 3, new EntityVersion("Thing", "read", 1), cause, null, at(6)),
                new TransactionRow.Committing(new TransactionSignal.Commit("r-1.f", 3, links)),
                new TransactionRow.Decision("r-1.f", "r-1", List.of(1, 3)));
    }

    /** A noun of a record. */
    public static <E> NounModel noun(String name, Class<E> type) {
        return new NounModel(name, new Noun<>(name, type), Shapes.struct(type), false, "contract");
    }

    /** A time some seconds after the start. */
    public static Instant at(long seconds) {
        return START.plusSeconds(seconds);
    }

    /** A thing's fields from JSON, in normal form. */
    public static ObjectNode thing(String json) {
        var fit = Fit.whole(Json.parse(json.replace('\'', '"')), THING.shape(), "");
        if (!fit.fits()) {
            throw new IllegalArgumentException(fit.problems().toString());
        }
        return (ObjectNode) fit.value();
    }

    /** Returns the write that results from applying a command to an entity, on the shard of its id. */
    public static Stored stored(
            NounModel noun, String id, EntityState before, EntityCommand command, long second, Caused... caused) {
        return stored(noun, id, before, command, null, second, caused);
    }

    private static Stored stored(
            NounModel noun,
            String id,
            EntityState before,
            EntityCommand command,
            @Nullable TransactionLink link,
            long second,
            Caused... caused) {
        var key = new StepKey("run-" + second, (int) second, "hash-" + second);
        var cause =
                new Cause("message-" + second, "Thing.asked", "run-" + second, "Rule.of", 3, null, PLACE).partOf(link);
        return switch (Entities.decide(noun, id, before, command, new Entities.Asked(key, cause, at(second)))) {
            case Decision.Happens(var event, var after) ->
                new Stored(noun.name(), id, Ids.shard(id, SHARDS), 1, event, before, after, List.of(caused));
            case Decision other -> throw new IllegalArgumentException("nothing happens: " + other);
        };
    }

    /** The writes of a thing with this many versions, each at the second of its number. */
    public static List<Stored> versions(String id, int count) {
        return Stream.iterate(created(id, "{'id':'" + id + "'}", 1), last -> {
                    long next = last.after().version() + 1;
                    return updated(id, last.after(), "{'views':" + next + "}", next);
                })
                .limit(count)
                .toList();
    }

    /** The creation of a thing. */
    public static Stored created(String id, String json, long second, Caused... caused) {
        var fields = thing(json);
        fields.put("id", id);
        return stored(THING, id, EntityState.NONE, new EntityCommand.Create(fields), second, caused);
    }

    /** The creation of a thing by a transaction, whose event has the {@link #LINK}. */
    static Stored createdInTransaction(String id, String json, long second) {
        var create = new EntityCommand.Create(thing(json).put("id", id));
        return stored(THING, id, EntityState.NONE, create, LINK, second);
    }

    /** An update of some fields of a thing. */
    public static Stored updated(String id, EntityState before, String json, long second, Caused... caused) {
        var state = before.state();
        if (state == null) {
            throw new IllegalArgumentException("nothing to update");
        }
        var next = state.deepCopy();
        Json.parse(json.replace('\'', '"'))
                .properties()
                .forEach(member -> next.set(member.getKey(), member.getValue()));
        return stored(
                THING,
                id,
                before,
                new EntityCommand.Put(
                        (ObjectNode) Fit.whole(next, THING.shape(), "").value()),
                second,
                caused);
    }

    /** The deletion of a thing. */
    public static Stored deleted(String id, EntityState before, long second) {
        return stored(THING, id, before, new EntityCommand.Delete(), second);
    }

    /** A message. */
    public static Message message(String id, String type, String subject, JsonNode data, long second) {
        return Message.of(
                id, Message.EVENTS, type, subject, at(second), data, Ids.hash(type, subject, Json.text(data)));
    }

    /** A message about a subject. */
    public static Message message(String id, String subject, long second) {
        return message(id, "Thing.asked", subject, Json.object().put("n", (int) second), second);
    }

    /** A run of a message. */
    public static RunRecord run(String id, int shard, Message message, RunState state, @Nullable Instant wake) {
        var ended = state.ended() ? message.accepted().plusSeconds(1) : null;
        return new RunRecord(
                id,
                shard,
                "Rule.of",
                message.source(),
                message.id(),
                message.type(),
                message.subject(),
                null,
                state,
                1,
                "print",
                message.accepted(),
                ended,
                wake,
                null,
                null);
    }

    /** A step that is done. */
    public static StepRecord step(int index, long second) {
        return new StepRecord(
                index,
                "create",
                "Thing",
                "hash-" + index,
                Json.object().put("index", index),
                new Outcome.Done(Json.object().put("answer", index)),
                at(second),
                at(second + 1),
                1);
    }

    /** A step under way. */
    public static StepRecord openStep(int index, long second) {
        return new StepRecord(
                index, "next", "Thing", "hash-" + index, Json.object().put("index", index), null, at(second), null, 1);
    }

    /** Returns a sorted list of row ids. */
    public static List<String> ids(int count) {
        var ids = new ArrayList<String>();
        for (int i = 0; i < count; i++) {
            ids.add("t-%04d".formatted(i));
        }
        return ids;
    }
}

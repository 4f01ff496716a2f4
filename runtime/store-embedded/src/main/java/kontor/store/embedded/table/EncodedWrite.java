package kontor.store.embedded.table;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.port.Write;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.store.embedded.schema.JsonColumns;
import kontor.store.embedded.schema.PackedColumns;
import kontor.store.packed.Deflation;
import kontor.store.packed.StepText;
import org.jspecify.annotations.Nullable;

/**
 * A write with its values as their columns hold them. The thread that submits it encodes them, because all writes wait for the one writer. Each
 * is encoded once, also if several rows hold it, or its batch is applied again.
 */
public final class EncodedWrite {
    private static final Queue<Deflation> IDLE = new ConcurrentLinkedQueue<>();

    final Write write;

    private final IdentityHashMap<JsonNode, Value> values = new IdentityHashMap<>(4);
    private final IdentityHashMap<StepRecord, StepText> steps = new IdentityHashMap<>(4);
    private final IdentityHashMap<ShardEvent.Posted, String> envelopes = new IdentityHashMap<>(2);
    private final IdentityHashMap<Object, Provenance> provenances = new IdentityHashMap<>(4);
    private final Map<String, PackedRun> packedRuns = new HashMap<>(4);
    private final RecentRuns runs;

    /** The data of a message or the change of an event: its text, and what is bound for it. */
    record Value(String text, Object stored) {}

    /** The values that are bound for the hash and the cause of a message or an event. */
    @SuppressWarnings("ArrayRecordComponent")
    record Provenance(Object hash, byte @Nullable [] cause) {}

    /** The compressed steps of a run that this write ends, and the values that they were made of. */
    @SuppressWarnings("ArrayRecordComponent")
    record PackedRun(RecentRuns.Contents contents, byte[] deflated) {}

    public EncodedWrite(Write write, RecentRuns runs) {
        this.write = write;
        this.runs = runs;
        try {
            if (write instanceof ShardRecord record) {
                record.events().forEach(this::encode);
                record.events().forEach(this::packEnded);
            } else if (write instanceof Stored stored) {
                encode(stored);
            }
        } catch (RuntimeException _) {
            // The writer meets the same value, and refuses the write.
        }
    }

    private void encode(ShardEvent event) {
        switch (event) {
            case ShardEvent.EntityWritten(var stored) -> encode(stored);
            case ShardEvent.Accepted(var message, var started) -> runs.started(started, encode(message));
            case ShardEvent.Dispatched(var _, var message, var started) -> runs.dispatched(message, started);
            case ShardEvent.Stepped(var run, var recorded) ->
                runs.stepped(run, recorded.stream().map(this::step).toList());
            case ShardEvent.Answered(var run, var step, var outcome, var at) ->
                runs.answered(run, step, Objects.requireNonNull(StepText.text(outcome)), at);
            case ShardEvent.Posted posted -> envelope(posted);
            default -> {
                // Its values are small, or rare.
            }
        }
    }

    private void encode(Stored stored) {
        var event = stored.event();
        var change = value(event.change()).text();
        provenance(event);
        if (PackedColumns.isLong(change)) {
            runs.wroteLongEvent(event.key().run(), change);
        }
        for (var caused : stored.caused()) {
            if (caused.pending()) {
                runs.pending(caused.message().id(), encode(caused.message()));
            }
        }
    }

    /** Returns the text of the message's data. */
    private String encode(Message message) {
        provenance(message);
        return value(message.data()).text();
    }

    private void packEnded(ShardEvent event) {
        if (event instanceof ShardEvent.Moved(var run) && run.state().ended()) {
            var contents = runs.ended(run.id());
            if (contents != null && !contents.steps().isEmpty()) {
                packedRuns.put(
                        run.id(),
                        new PackedRun(contents, deflated(deflation -> RunSteps.deflate(deflation, contents))));
            }
        }
    }

    @Nullable
    PackedRun packed(String run) {
        return packedRuns.get(run);
    }

    Provenance provenance(Message message) {
        return provenances.computeIfAbsent(
                message,
                _ -> new Provenance(
                        PackedColumns.hash(message.hash()), PackedColumns.cause(message.cause(), message.id())));
    }

    Provenance provenance(EntityEvent event) {
        return provenances.computeIfAbsent(
                event,
                _ -> new Provenance(
                        PackedColumns.hash(event.hash()),
                        PackedColumns.cause(event.cause(), event.key().run())));
    }

    Value value(JsonNode json) {
        return values.computeIfAbsent(json, EncodedWrite::packed);
    }

    private static Value packed(JsonNode json) {
        var text = Json.text(json);
        return new Value(
                text,
                PackedColumns.isLong(text)
                        ? deflated(deflation -> PackedColumns.json(text, deflation, Deflation.NO_BASE))
                        : text);
    }

    private static <T> T deflated(Function<Deflation, T> work) {
        var deflation = Objects.requireNonNullElseGet(IDLE.poll(), Deflation::new);
        var result = work.apply(deflation);
        IDLE.add(deflation);
        return result;
    }

    StepText step(StepRecord step) {
        return steps.computeIfAbsent(step, StepText::of);
    }

    String envelope(ShardEvent.Posted posted) {
        return envelopes.computeIfAbsent(posted, one -> JsonColumns.envelope(one.envelope()));
    }
}

package kontor.store.embedded.table;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import kontor.kernel.entity.Stored;
import kontor.kernel.model.Json;
import kontor.kernel.port.Write;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.store.embedded.schema.JsonColumns;
import kontor.store.embedded.schema.PackedColumns;
import kontor.store.packed.Deflation;
import kontor.store.packed.StepText;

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

    /** The data of a message or the change of an event: its text, and what is bound for it. */
    record Value(String text, Object stored) {}

    public EncodedWrite(Write write) {
        this.write = write;
        try {
            if (write instanceof ShardRecord record) {
                record.events().forEach(this::encode);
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
            case ShardEvent.Accepted accepted -> value(accepted.message().data());
            case ShardEvent.Stepped stepped -> stepped.steps().forEach(this::step);
            case ShardEvent.Posted posted -> envelope(posted);
            default -> {
                // Its values are small, or rare.
            }
        }
    }

    private void encode(Stored stored) {
        value(stored.event().change());
        for (var caused : stored.caused()) {
            if (caused.pending()) {
                value(caused.message().data());
            }
        }
    }

    Value value(JsonNode json) {
        return values.computeIfAbsent(json, EncodedWrite::packed);
    }

    private static Value packed(JsonNode json) {
        var text = Json.text(json);
        if (!PackedColumns.isLong(text)) {
            return new Value(text, text);
        }
        var deflation = Objects.requireNonNullElseGet(IDLE.poll(), Deflation::new);
        var value = new Value(text, PackedColumns.json(text, deflation, Deflation.NO_BASE));
        IDLE.add(deflation);
        return value;
    }

    StepText step(StepRecord step) {
        return steps.computeIfAbsent(step, StepText::of);
    }

    String envelope(ShardEvent.Posted posted) {
        return envelopes.computeIfAbsent(posted, one -> JsonColumns.envelope(one.envelope()));
    }
}

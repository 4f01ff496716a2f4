package kontor.pekko;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.NotSerializableException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import kontor.kernel.entity.EntityState;
import kontor.kernel.flow.FlowFigures;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.ShardCommand;
import kontor.pekko.peer.Bundle;
import kontor.pekko.peer.NodeJson;
import kontor.pekko.shard.ShardActor;
import kontor.sdk.Allowance;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.cluster.sharding.ClusterSharding;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/**
 * Serializes messages between nodes as JSON, under versioned logical names. All other types are local: sending one is a
 * programming error. A reader skips unknown members, so that different versions can run side by side.
 */
final class NodeSerializer extends SerializerWithStringManifest {
    private static final int ID = 71_130;
    private static final String VERSION = "1.";

    private static final Map<Class<?>, String> NAMES = Map.ofEntries(
            Map.entry(Routed.Command.class, "command"),
            Map.entry(Routed.Submit.class, "submit"),
            Map.entry(Bundle.class, "peer-messages"),
            Map.entry(Routed.Operate.class, "operate"),
            Map.entry(Routed.Watch.class, "watch"),
            Map.entry(Routed.Ping.class, "ping"),
            Map.entry(Routed.Take.class, "take"),
            Map.entry(Routed.Queues.class, "queues"),
            Map.entry(Routed.Room.class, "room"),
            Map.entry(Routed.PlaceOf.class, "place-of"),
            Map.entry(FlowFigures.class, "flow-figures"),
            Map.entry(FlowFigures.Place.class, "place"),
            Map.entry(Routed.Step.class, "step"),
            Map.entry(Routed.Look.class, "look"),
            Map.entry(Routed.Holds.class, "holds"),
            Map.entry(Effect.Submitted.class, "submitted"),
            Map.entry(Effect.Operated.class, "operated"),
            Map.entry(EntityAnswer.Done.class, "entity-done"),
            Map.entry(EntityAnswer.Refused.class, "entity-refused"),
            Map.entry(EntityAnswer.Unavailable.class, "entity-unavailable"),
            Map.entry(EntityAnswer.Prepared.class, "entity-prepared"),
            Map.entry(EntityAnswer.Contended.class, "entity-contended"),
            Map.entry(EntityAnswer.Stale.class, "entity-stale"),
            Map.entry(EntityState.class, "entity-state"),
            Map.entry(Allowance.class, "allowance"),
            Map.entry(ShardActor.ShardStopped.class, "gone"));
    private static final Map<String, Class<?>> TYPES = NAMES.entrySet().stream()
            .collect(Collectors.toUnmodifiableMap(entry -> VERSION + entry.getValue(), Map.Entry::getKey));

    /** The commands that a shard receives from other shards and nodes. It sends all other commands to itself. */
    static final Set<Class<? extends ShardCommand>> REMOTE_COMMANDS = Set.of(
            ShardCommand.Deliver.class,
            ShardCommand.Acknowledged.class,
            ShardCommand.Nudge.class,
            ShardCommand.Caused.class,
            ShardCommand.Matched.class,
            ShardCommand.TickNow.class,
            ShardCommand.Backfill.class,
            ShardCommand.Pause.class);

    /** A message begins with the sender's deployment number, so that it can be deferred without being parsed. */
    private static final String DEPLOYMENT = "{\"deployment\":";

    /** Takes the place of a message that is not to be delivered now. */
    private static final Routed NOTHING = new Routed.Ping(0, null);

    private final JsonMapper mapper;
    private final ExtendedActorSystem system;
    private final LiveModel.Slot slot;

    /** Called by Pekko. */
    NodeSerializer(ExtendedActorSystem system) {
        this.mapper = NodeJson.mapper(system);
        this.system = system;
        this.slot = LiveModel.Slot.of(system);
    }

    @Override
    public int identifier() {
        return ID;
    }

    @Override
    public String manifest(Object message) {
        var name = NAMES.get(message.getClass());
        if (name == null) {
            throw new IllegalArgumentException(
                    message.getClass().getName() + " is not for other nodes: it has no name in NodeSerializer");
        }
        return VERSION + name;
    }

    @Override
    public byte[] toBinary(Object message) {
        if (message instanceof Routed.Command(var _, var command) && !REMOTE_COMMANDS.contains(command.getClass())) {
            throw new IllegalArgumentException(command.getClass().getName() + " is not for other nodes");
        }
        if (message instanceof Bundle bundle) {
            return bundle.bytes();
        }
        try {
            return stamped(mapper.writeValueAsBytes(message));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a message for another node cannot be written: " + e.getMessage(), e);
        }
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
        var type = TYPES.get(manifest);
        if (type == null) {
            throw new NotSerializableException(
                    "another node sent a '" + manifest + "', which this version does not know");
        }
        if (type == Bundle.class) {
            return Bundle.of(bytes);
        }
        var models = slot.model();
        if (models != null && deploymentOf(bytes) > models.get().deployment().number()) {
            // An answer is not deferred: its run restarts before acting on it.
            var reached = models.reach(deploymentOf(bytes));
            if (Routed.class.isAssignableFrom(type)) {
                var _ = reached.thenRun(() -> route(bytes, manifest));
                return NOTHING;
            }
        }
        try {
            return Objects.requireNonNull(mapper.readValue(bytes, type));
        } catch (IOException e) {
            // Without a model there is no shard yet: this was sent to a process that had this port before, and its
            // sender repeats it.
            if (models == null && Routed.class.isAssignableFrom(type)) {
                return NOTHING;
            }
            throw new NotSerializableException(
                    "the '" + manifest + "' that another node sent cannot be read: " + e.getMessage());
        }
    }

    private byte[] stamped(byte[] json) {
        var models = slot.model();
        long deployment = models == null ? 0 : models.get().deployment().number();
        if (deployment == 0 || json.length <= "{}".length()) {
            return json;
        }
        var stamp = (DEPLOYMENT + deployment + ",").getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(stamp.length + json.length - 1)
                .put(stamp)
                .put(json, 1, json.length - 1)
                .array();
    }

    private static long deploymentOf(byte[] json) {
        var start = new String(json, 0, Math.min(json.length, DEPLOYMENT.length() + 20), StandardCharsets.ISO_8859_1);
        return start.startsWith(DEPLOYMENT) ? Long.parseLong(start, DEPLOYMENT.length(), start.indexOf(','), 10) : 0;
    }

    /** Delivers a deferred message. To its sender this looks like a slow network. */
    private void route(byte[] bytes, String manifest) {
        try {
            ClusterSharding.get(system)
                    .shardRegion(PekkoNode.KEY.name())
                    .tell(fromBinary(bytes, manifest), ActorRef.noSender());
        } catch (NotSerializableException e) {
            system.log().warning(e.getMessage());
        }
    }
}

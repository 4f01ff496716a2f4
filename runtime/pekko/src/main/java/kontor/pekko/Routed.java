package kontor.pekko;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kontor.kernel.entity.EntityInput;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.flow.GateId;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.port.Gateway.Effects;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.shard.Incarnation;
import kontor.kernel.shard.ShardCommand;
import kontor.pekko.peer.Bundles;
import kontor.sdk.Allowance;
import kontor.sdk.Rate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.ShardingMessageExtractor;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** A message that is sent through the shard region, to a shard actor or to one of the shard's entities. */
public sealed interface Routed {
    /** A message for a shard actor. */
    sealed interface ForFront extends Routed {
        int shard();
    }

    /** A message for an entity. */
    sealed interface ForEntity extends Routed {
        String noun();

        String id();
    }

    /** A command for the shard's machine. */
    record Command(int shard, ShardCommand command) implements ForFront {}

    /**
     * Messages from outside. {@code patience} is how long to wait for their runs; with zero, the reply is sent as soon as they
     * are durable. {@code stamp} is the timestamp of their batch.
     */
    record Submit(
            int shard,
            List<Message> messages,
            Duration patience,
            @Nullable Instant stamp,
            ActorRef<Object> replyTo) implements ForFront {
        /** Messages that the shard stamps. */
        public Submit(int shard, List<Message> messages, Duration patience, ActorRef<Object> replyTo) {
            this(shard, messages, patience, null, replyTo);
        }
    }

    /**
     * Submissions for several shards that are probably on the same node as {@code shard}.
     *
     * @deprecated No node sends it to one of this version, which has {@link Bundles} instead.
     */
    @Deprecated
    record Bundle(int shard, List<Part> parts, ActorRef<Object> replyTo) implements ForFront {
        /** A {@link Submit} whose answer carries its number. */
        public record Part(long number, int shard, List<Message> messages, Duration patience) {}
    }

    /** A message whose id was just generated, for a shard actor on this node. */
    record SubmitFresh(Message message, Duration patience, CompletableFuture<Object> answer) implements Inner {}

    /** Requests a reply when a run has ended, or after {@code patience} at the latest. */
    record Watch(int shard, String run, Duration patience, ActorRef<Object> replyTo) implements ForFront {}

    /** An operation on a run, which the shard actor loads itself. */
    record Operate(
            int shard,
            String run,
            Operation operation,
            @Nullable String by,
            @Nullable Effects effects,
            ActorRef<Object> replyTo)
            implements ForFront {
        /** An operation without a confirmation. */
        public Operate(int shard, String run, Operation operation, @Nullable String by, ActorRef<Object> replyTo) {
            this(shard, run, operation, by, null, replyTo);
        }

        /** An operation by nobody in particular. */
        public Operate(int shard, String run, Operation operation, ActorRef<Object> replyTo) {
            this(shard, run, operation, null, replyTo);
        }
    }

    /**
     * Starts the shard actor if necessary. It replies to {@code replyTo}, if given, once it is up: whether its {@link
     * RecoveredCommits} are applied.
     */
    record Ping(int shard, @Nullable ActorRef<Boolean> replyTo) implements ForFront {}

    /** Counts one use by a key against a rate, on the key's shard. */
    record Take(int shard, String key, Rate rate, ActorRef<Allowance> replyTo) implements ForFront {}

    /** Asks for the shard's flow control metrics. */
    record Queues(int shard, ActorRef<Object> replyTo) implements ForFront {}

    /** Asks which of these messages, given without their data, the shard would refuse. */
    @ApiStatus.Internal
    record Room(int shard, List<Message> messages, ActorRef<Object> replyTo) implements ForFront {}

    /** Asks where a run waits. With a gate, it asks the owner of that gate which run has its permit. */
    record PlaceOf(int shard, String run, @Nullable GateId gate, ActorRef<Object> replyTo) implements ForFront {
        public PlaceOf(int shard, String run, ActorRef<Object> replyTo) {
            this(shard, run, null, replyTo);
        }
    }

    /** A step on an entity. */
    record Step(EntityRequest request, ActorRef<EntityAnswer> replyTo) implements ForEntity {
        @Override
        public String noun() {
            return request.noun().firstName();
        }

        @Override
        public String id() {
            return request.id();
        }
    }

    /** A step of a run of the entity's own shard, or of a {@link Incarnation.Neighbour}. */
    record InsideStep(EntityRequest request, Incarnation.Insider caller) implements ForEntity {
        @Override
        public String noun() {
            return request.noun().firstName();
        }

        @Override
        public String id() {
            return request.id();
        }
    }

    /** The decision about an entity's reservation, from an incarnation of its own shard. */
    @ApiStatus.Internal
    record Decided(String noun, String id, EntityInput decision, Incarnation from) implements ForEntity {}

    /** Asks for an entity's state in memory. */
    record Look(String noun, String id, ActorRef<EntityState> replyTo) implements ForEntity {}

    /** Asks whether an entity holds a unique value or is about to. If not, the entity releases its claim before it answers. */
    record Holds(String noun, String id, UniqueValues.Value value, ActorRef<Boolean> replyTo) implements ForEntity {}

    /** The entity's idle timeout has elapsed. */
    record Idle(String noun, String id) implements ForEntity {}

    /** A message that goes directly to an actor on this node and is never routed. */
    non-sealed interface Inner extends Routed {}

    /** Stops the actor, because its shard is moving or the entity is idle. */
    record Stop() implements Routed {}

    /**
     * Routes by the shard of the subject, so that an entity and the shard actor that handles its messages are on the same node.
     */
    final class Extractor extends ShardingMessageExtractor<Routed, Routed> {
        private static final String SHARD_ACTOR = "front|";
        private static final String ENTITY = "entity|";
        private final int shards;
        private final int groups;

        /**
         * In a cluster, each shard is one of Pekko's, so that it moves alone. On a single node nothing moves, and the shards share
         * one of Pekko's for each core: Pekko allocates its shards one after another, which is slow at startup.
         */
        Extractor(NodeSettings settings) {
            this.shards = settings.shards();
            this.groups = settings.clustered() ? shards : Runtime.getRuntime().availableProcessors();
        }

        @Override
        public String entityId(Routed message) {
            return switch (message) {
                case ForFront target -> SHARD_ACTOR + target.shard();
                case ForEntity entity -> ENTITY + entity.noun() + "|" + entity.id();
                case Stop _, Inner _ -> throw new IllegalArgumentException("not to be routed: " + message);
            };
        }

        @Override
        public String shardId(String entityId) {
            var shard = isShardActor(entityId) ? shardOf(entityId) : Ids.shard(idOf(entityId), shards);
            return Integer.toString(shard % groups);
        }

        @Override
        public Routed unwrapMessage(Routed message) {
            return message;
        }

        @ApiStatus.Internal
        public static boolean isShardActor(String entityId) {
            return entityId.startsWith(SHARD_ACTOR);
        }

        @ApiStatus.Internal
        public static int shardOf(String entityId) {
            return Integer.parseInt(entityId.substring(SHARD_ACTOR.length()));
        }

        @ApiStatus.Internal
        public static String nounOf(String entityId) {
            return entityId.substring(ENTITY.length(), entityId.indexOf('|', ENTITY.length()));
        }

        @ApiStatus.Internal
        public static String idOf(String entityId) {
            return entityId.substring(entityId.indexOf('|', ENTITY.length()) + 1);
        }
    }
}

package kontor.kernel.message;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import kontor.kernel.model.Json;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * An event, action or command that rules react to.
 *
 * @param id its id, which together with {@code source} is its identity
 * @param source the sender: {@code /events} by default, {@code /runs} for rules, {@code /db} for entities' writes,
 *     {@code /schedules} for ticks
 * @param type the wire name, such as {@code Customer.signup}
 * @param subject the id that it is about, which selects its shard; its own id if the payload names none
 * @param time the time given with it, or else the time at which it was accepted
 * @param accepted its stamp from the {@link LogicalClock}, which the shard sets
 * @param data the payload in normal form
 * @param hash the hash of the content; another message with the same identity and another hash is a conflict
 * @param cause its origin and trace context; null for a message from outside about which neither is known
 * @param depth the number of sends that led to it; 0 for a message from outside
 * @param replyTo the step that waits for the answer; null if none does
 */
public record Message(
        String id,
        String source,
        String type,
        String subject,
        Instant time,
        Instant accepted,
        JsonNode data,
        String hash,
        @Nullable Cause cause,
        int depth,
        @Nullable ReplyTo replyTo) {
    /** The default source of messages from outside. */
    public static final String EVENTS = "/events";
    /** The source of messages that rules send. */
    public static final String RUNS = "/runs";
    /** The source of messages that entities' writes cause. */
    public static final String DB = "/db";
    /** The source of ticks. */
    public static final String SCHEDULES = "/schedules";

    /**
     * The step that waits for an answer.
     *
     * @param shard the shard of its run
     * @param run its run
     * @param step its index
     * @param chain the rules and subjects that wait for one another, to detect cycles
     */
    public record ReplyTo(int shard, String run, int step, List<String> chain) {}

    /** Returns a message that is accepted at its own time. It has no cause, and no step waits for its answer. */
    public static Message of(
            String id, String source, String type, String subject, Instant time, JsonNode data, String hash) {
        return new Message(id, source, type, subject, time, time, data, hash, null, 0, null);
    }

    /** Returns a copy with this cause. */
    public Message causedBy(@Nullable Cause other) {
        return new Message(id, source, type, subject, time, accepted, data, hash, other, depth, replyTo);
    }

    /** Returns a copy that this many sends have led to. */
    public Message atDepth(int sends) {
        return new Message(id, source, type, subject, time, accepted, data, hash, cause, sends, replyTo);
    }

    /** Returns a copy whose answer this step waits for. */
    public Message replyingTo(@Nullable ReplyTo step) {
        return new Message(id, source, type, subject, time, accepted, data, hash, cause, depth, step);
    }

    /** Returns its source and id as one string, which is unique. */
    public String identity() {
        return source + "\u0000" + id;
    }

    /** Returns a copy within the sender's trace. An invalid {@code traceparent} is ignored. */
    public Message within(@Nullable String traceparent) {
        var context = TraceContext.parse(traceparent);
        if (context == null) {
            return this;
        }
        return causedBy((cause == null ? Cause.UNKNOWN : cause).at(context));
    }

    /** Returns a copy with another content hash, which omits the parts that differ between attempts. */
    public Message identifiedBy(String other) {
        return new Message(id, source, type, subject, time, accepted, data, other, cause, depth, replyTo);
    }

    /** Returns a copy with another source. */
    public Message from(String other) {
        return new Message(id, other, type, subject, time, accepted, data, hash, cause, depth, replyTo);
    }

    /** Returns a copy that was accepted at this time. */
    public Message acceptedAt(Instant now) {
        return new Message(id, source, type, subject, time, now, data, hash, cause, depth, replyTo);
    }

    /** Returns a copy with another subject. */
    @ApiStatus.Internal
    public Message about(String other) {
        return new Message(id, source, type, other, time, accepted, data, hash, cause, depth, replyTo);
    }

    /** Returns a copy with an empty payload. */
    public Message withoutData() {
        return new Message(id, source, type, subject, time, accepted, Json.object(), hash, cause, depth, replyTo);
    }

    /** Returns a copy with another type and payload. */
    public Message as(String otherType, JsonNode otherData) {
        return new Message(id, source, otherType, subject, time, accepted, otherData, hash, cause, depth, replyTo);
    }
}

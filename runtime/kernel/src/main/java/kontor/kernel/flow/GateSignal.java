package kontor.kernel.flow;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;

/** A signal between the shard of a run and the shard of a gate. The outbox delivers it exactly once and in order. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(value = GateSignal.Enter.class, name = "enter"),
    @JsonSubTypes.Type(value = GateSignal.Leave.class, name = "leave"),
    @JsonSubTypes.Type(value = GateSignal.Admit.class, name = "admit"),
    @JsonSubTypes.Type(value = GateSignal.Absorb.class, name = "absorb"),
    @JsonSubTypes.Type(value = GateSignal.Requeue.class, name = "requeue"),
    @JsonSubTypes.Type(value = GateSignal.Yield.class, name = "yield")
})
public sealed interface GateSignal {
    /** To a gate: a run requests a permit. */
    record Enter(GateRequest request) implements GateSignal {}

    /** To a gate: a run returns its permit, or waits no longer. {@code used} starts the period of a throttle. */
    record Leave(GateId gate, String run, boolean used) implements GateSignal {}

    /** To a run: it has the permit. {@code batch} is empty, or begins with the run itself. */
    record Admit(GateId gate, String run, List<Member> batch) implements GateSignal {}

    /** To a run: the run {@code by} executes in its place, with a newer message or with a batch. */
    record Absorb(String run, String by, boolean batched) implements GateSignal {}

    /** To a run: the first run of its batch was cancelled, so it queues again. */
    record Requeue(String run) implements GateSignal {}

    /** To a run: the command of this step, or one that it has led to, waits for a permit. */
    record Yield(String run, int step) implements GateSignal {}

    /** A run of a batch, and its message. */
    record Member(String run, int shard, String source, String message) {}

    /** Returns its approximate size as JSON, in bytes. */
    default long bytes() {
        return switch (this) {
            case Enter(var request) ->
                400
                        + 3L
                                * (request.stage().gate().key().length()
                                        + request.lane().length());
            case Admit admit ->
                200
                        + admit.batch().stream()
                                .mapToLong(one -> 80
                                        + 3L
                                                * (one.source().length()
                                                        + one.message().length()))
                                .sum();
            case Leave _, Absorb _, Requeue _, Yield _ -> 200;
        };
    }
}

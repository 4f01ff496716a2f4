package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Objects;
import kontor.kernel.model.Json;
import kontor.kernel.port.Doubt;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Keeps a {@link Doubt} in the request of an open call, under a name that no component of a record can have. */
public final class Doubts {
    private static final String FIELD = "kontor:doubt";

    private Doubts() {}

    /** Returns the doubt that is recorded with a step, if any. */
    @ApiStatus.Internal
    public static @Nullable Doubt recorded(StepRecord step) {
        return step.outcome() == null && step.request().has(FIELD)
                ? Json.as(step.request().get(FIELD), Doubt.class)
                : null;
    }

    /**
     * Returns what an open call may have done. Without a recorded doubt its attempt was cut off; after several such attempts, or
     * those of a version that recorded no doubts, the worst is assumed.
     */
    @ApiStatus.Internal
    public static Doubt of(StepRecord open, String key) {
        var level = open.attempts() > 1 ? Doubt.Level.UNDECIDED : Doubt.Level.UNANSWERED;
        return Objects.requireNonNullElseGet(
                recorded(open), () -> new Doubt(key, 1, level, open.startedAt(), open.startedAt(), false));
    }

    /** Returns the request as it is recorded with a doubt. */
    @ApiStatus.Internal
    public static JsonNode in(JsonNode request, Doubt doubt) {
        return request instanceof ObjectNode fields ? fields.deepCopy().set(FIELD, Json.of(doubt)) : request;
    }

    /** Returns the step with the request that the rule made. */
    @ApiStatus.Internal
    public static StepRecord without(StepRecord step) {
        return recorded(step) == null
                ? step
                : with(step, step.request().<ObjectNode>deepCopy().without(FIELD));
    }

    /** Returns the replacements of the steps whose doubt an operator waives by retrying their failed run. */
    public static List<StepRecord> waive(List<StepRecord> steps) {
        return steps.stream()
                .<StepRecord>mapMulti((step, waived) -> {
                    var doubt = recorded(step);
                    if (doubt != null && doubt.isOpen() && !doubt.waived()) {
                        waived.accept(with(step, in(step.request(), doubt.asWaived())));
                    }
                })
                .toList();
    }

    private static StepRecord with(StepRecord open, JsonNode request) {
        return StepRecord.open(
                open.index(), open.kind(), open.target(), open.hash(), request, open.startedAt(), open.attempts());
    }
}

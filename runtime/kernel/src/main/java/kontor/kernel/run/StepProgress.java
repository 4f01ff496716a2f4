package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import kontor.kernel.Limits;
import kontor.kernel.model.Sizes;
import kontor.kernel.run.replay.Values;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Heartbeat;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The progress of one attempt at a long step. The body reports to it, and the host stores what it saves and counts its heartbeats. Thread-safe. */
@ApiStatus.Internal
public final class StepProgress implements Heartbeat.Progress {
    /** The member of the step's request with the last position that was saved. */
    public static final String MEMBER = "progress";

    private static final int MAX_BYTES = 64 << 10;

    private final String title;
    private final Function<Object, JsonNode> toJson;
    private final BooleanSupplier isGivenUp;
    private volatile BooleanSupplier isUnwanted = () -> false;
    private volatile @Nullable JsonNode last;
    private volatile Listener listener = _ -> {};
    private volatile Function<JsonNode, StepRecord> toRecord = _ -> {
        throw new IllegalStateException("the step has not begun");
    };

    /** The host's part. */
    @FunctionalInterface
    public interface Listener {
        /** Sees a heartbeat. With a record of the step, it returns once that is durable. */
        void reported(@Nullable StepRecord step) throws InterruptedException;
    }

    StepProgress(String title, Function<Object, JsonNode> toJson, BooleanSupplier isGivenUp) {
        this.title = title;
        this.toJson = toJson;
        this.isGivenUp = isGivenUp;
    }

    /** Begins with what an earlier attempt has saved, and with the way to make the step's record for a position. */
    public void begin(@Nullable JsonNode saved, Function<JsonNode, StepRecord> record) {
        last = saved;
        toRecord = record;
    }

    /** Sets the test of whether the run winds down. An ordinary step is finished then, but a long one may take hours. */
    public void endIf(BooleanSupplier windsDown) {
        isUnwanted = windsDown;
    }

    public void reportTo(Listener host) {
        listener = host;
    }

    /** Returns the last position that was saved; null if there is none. */
    public @Nullable JsonNode position() {
        return last;
    }

    @Override
    public <P> Optional<P> last(Class<P> type) {
        return Optional.ofNullable(last).map(json -> Values.of(json, type));
    }

    @Override
    public synchronized void save(Object position) throws InterruptedException {
        beat();
        var json = toJson.apply(position);
        long bytes = Sizes.of(json);
        if (json.isNull() || bytes > MAX_BYTES) {
            throw new KontorException(
                    Code.INVALID_STEP,
                    (json.isNull()
                                    ? "the progress of " + title + " is null"
                                    : Limits.exceeded("the progress of " + title, bytes, MAX_BYTES))
                            + "; save a position, such as a line number or a cursor");
        }
        if (!json.equals(last)) {
            listener.reported(toRecord.apply(json));
            last = json;
        }
    }

    @Override
    public void beat() throws InterruptedException {
        if (isGivenUp.getAsBoolean() || isUnwanted.getAsBoolean()) {
            throw new InterruptedException(title + " has been given up");
        }
        listener.reported(null);
    }
}

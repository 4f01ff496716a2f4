package kontor.store.packed;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.run.StepRecord;
import org.jspecify.annotations.Nullable;

/** A {@link StepRecord} whose request and outcome are JSON text, so that it moves between forms without being parsed. */
public record StepText(
        int index,
        String kind,
        String target,
        String hash,
        String request,
        @Nullable String outcome,
        Instant startedAt,
        @Nullable Instant endedAt,
        int attempts) {
    private static final String DONE = "{\"kind\":\"done\",\"value\":";

    public static StepText of(StepRecord step) {
        return new StepText(
                step.index(),
                step.kind(),
                step.target(),
                step.hash(),
                Json.text(step.request()),
                text(step.outcome()),
                step.startedAt(),
                step.endedAt(),
                step.attempts());
    }

    /** Returns an outcome as {@link Wire} writes it. */
    public static @Nullable String text(@Nullable Outcome outcome) {
        if (outcome instanceof Outcome.Done(var value)) {
            // A fast path: nearly every step ends this way.
            return DONE + Json.text(value) + "}";
        }
        return outcome == null ? null : new String(Wire.write(outcome, Outcome.class), StandardCharsets.UTF_8);
    }

    public StepRecord parsed() {
        var known = outcome == null ? null : Wire.read(outcome.getBytes(StandardCharsets.UTF_8), Outcome.class);
        return new StepRecord(index, kind, target, hash, Json.parseOwn(request), known, startedAt, endedAt, attempts);
    }

    /** Returns this step with its outcome. */
    public StepText ended(String with, Instant at) {
        return new StepText(index, kind, target, hash, request, with, startedAt, at, attempts);
    }

    /** Returns about as many bytes as {@link #write} takes. */
    public int size() {
        return 64 + target.length() + request.length() + (outcome == null ? 0 : outcome.length());
    }

    public void write(Packer out) {
        out.number(index).text(kind).text(target).text(hash).text(request).text(outcome, DONE);
        out.time(startedAt).optionalTime(endedAt).number(attempts);
    }

    public static StepText read(Unpacker in) {
        return new StepText(
                in.integer(),
                in.text(),
                in.text(),
                in.text(),
                in.text(),
                in.optionalText(DONE),
                in.time(),
                in.optionalTime(),
                in.integer());
    }
}

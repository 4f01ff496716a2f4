package kontor.store.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.run.EarlierNodes;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.PreviousAttempt;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunRelease;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.store.packed.Deflation;
import kontor.store.packed.PackedCause;
import kontor.store.packed.Packer;
import kontor.store.packed.StepText;
import kontor.store.packed.Unpacker;
import org.jspecify.annotations.Nullable;

/**
 * Messages, runs and steps in the column {@code packed}. A row of format 1 has JSON in {@code body} instead, which is read as it is.
 * One thread at a time writes with an instance.
 */
final class PackedBodies {
    /** The expression that selects either form. JSON begins with a brace, which no packed value does. */
    static final String EITHER = "coalesce(packed, convert_to(body, 'UTF8'))";

    /** Shorter values have their names and hashes packed already, and gain little more. */
    private static final int LONG_BYTES = 512;

    private final Deflation deflation = new Deflation();

    byte[] of(Message message) {
        var data = Json.text(message.data());
        var out = new Packer(256 + data.length());
        out.text(message.id()).text(message.source()).text(message.type()).text(message.subject(), message.id());
        out.time(message.time()).time(message.accepted()).text(data).text(message.hash());
        out.flag(message.cause() != null);
        if (message.cause() != null) {
            PackedCause.write(message.cause(), message.id(), out);
        }
        out.number(message.depth()).text(json(message.replyTo(), Message.ReplyTo.class));
        PackedCause.writeDecider(message.cause(), out);
        return stored(out);
    }

    static Message message(ResultSet row, int column) throws SQLException {
        var stored = row.getBytes(column);
        if (isJson(stored)) {
            return fromJson(stored, Message.class);
        }
        var in = opened(stored);
        var id = in.text();
        var message = new Message(
                id,
                in.text(),
                in.text(),
                in.text(id),
                in.time(),
                in.time(),
                Json.parseOwn(in.text()),
                in.text(),
                in.flag() ? PackedCause.read(in, id) : null,
                in.integer(),
                optional(in, Message.ReplyTo.class));
        return message.cause() == null ? message : message.causedBy(PackedCause.withDecider(message.cause(), in));
    }

    byte[] of(RunRecord run) {
        var out = new Packer(256);
        out.text(run.id()).number(run.shard()).text(run.rule()).text(run.source());
        out.text(run.message(), run.id())
                .text(run.type())
                .text(run.subject(), run.message())
                .text(run.row());
        out.text(run.state().name()).number(run.attempts()).text(run.fingerprint());
        out.time(run.startedAt()).optionalTime(run.endedAt()).optionalTime(run.wakeAt());
        out.text(json(run.error(), Outcome.class)).text(run.result() == null ? null : Json.text(run.result()));
        var operations = run.operations().isEmpty() ? null : run.operations().toArray(OperationRecord[]::new);
        var release = EarlierNodes.shared(run).release();
        var isPlain = release.equals(RunRelease.of(release.id()));
        out.text(json(operations, OperationRecord[].class)).flag(isPlain);
        out.text(isPlain ? release.id() : json(release, RunRelease.class));
        // It comes last, where earlier versions stop reading.
        return stored(run.queued() == null ? out : out.text(run.queued().name()));
    }

    /** Reads a run. The next column has the result of a run in JSON, which does not tell a missing result from a null one. */
    static RunRecord run(ResultSet row, int column) throws SQLException {
        var stored = row.getBytes(column);
        if (!isJson(stored)) {
            return EarlierNodes.own(run(opened(stored)));
        }
        var run = fromJson(stored, RunRecord.class);
        var result = row.getString(column + 1);
        return run.with(
                run.state(),
                run.endedAt(),
                run.wakeAt(),
                run.error(),
                result(result == null ? null : Texts.unescape(result)));
    }

    private static RunRecord run(Unpacker in) {
        var id = in.text();
        int shard = in.integer();
        var rule = in.text();
        var source = in.text();
        var message = in.text(id);
        return new RunRecord(
                id,
                shard,
                rule,
                source,
                message,
                in.text(),
                in.text(message),
                in.optionalText(),
                RunState.valueOf(in.text()),
                in.integer(),
                in.text(),
                in.time(),
                in.optionalTime(),
                in.optionalTime(),
                (Outcome.Refused) optional(in, Outcome.class),
                result(in.optionalText()),
                List.of(Objects.requireNonNullElse(optional(in, OperationRecord[].class), new OperationRecord[0])),
                in.flag() ? RunRelease.of(in.text()) : parsed(in.text(), RunRelease.class),
                in.hasMore() ? PreviousAttempt.valueOf(in.text()) : null);
    }

    private static @Nullable JsonNode result(@Nullable String json) {
        return json == null ? null : Json.parseOwn(json);
    }

    byte[] of(Collection<StepRecord> steps) {
        var out = new Packer(512);
        steps.forEach(step -> StepText.of(step).write(out));
        return stored(out);
    }

    /** Reads the step in a row of {@code step}, or those in a run's own row, which may be NULL. */
    static List<StepRecord> steps(ResultSet row, int column) throws SQLException {
        var stored = row.getBytes(column);
        if (stored == null) {
            return List.of();
        }
        if (isJson(stored)) {
            return List.of(fromJson(stored, StepRecord.class));
        }
        var steps = new ArrayList<StepRecord>();
        for (var in = opened(stored); in.hasMore(); ) {
            steps.add(StepText.read(in).parsed());
        }
        return steps;
    }

    private byte[] stored(Packer out) {
        var bytes = out.bytes();
        return bytes.length < LONG_BYTES ? Deflation.plain(bytes) : deflation.deflate(bytes, Deflation.NO_BASE);
    }

    private static Unpacker opened(byte[] stored) {
        return new Unpacker(Deflation.inflate(stored, Deflation.NO_BASE));
    }

    private static boolean isJson(byte[] stored) {
        return stored.length > 0 && stored[0] == '{';
    }

    private static <T> T fromJson(byte[] stored, Class<T> type) {
        return parsed(Texts.unescape(new String(stored, StandardCharsets.UTF_8)), type);
    }

    private static @Nullable String json(@Nullable Object value, Class<?> type) {
        return value == null ? null : Bodies.of(value, type);
    }

    private static <T> @Nullable T optional(Unpacker in, Class<T> type) {
        var json = in.optionalText();
        return json == null ? null : parsed(json, type);
    }

    private static <T> T parsed(String json, Class<T> type) {
        return Wire.read(json.getBytes(StandardCharsets.UTF_8), type);
    }
}

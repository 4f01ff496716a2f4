package kontor.store.embedded.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.Message.ReplyTo;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunRelease;
import kontor.kernel.schedule.ScheduleChange;
import kontor.kernel.shard.EachState;
import org.jspecify.annotations.Nullable;

/** Converts values that are stored whole in one column to and from JSON text, which any SQLite tool can show. */
public final class JsonColumns {
    /** Nearly all runs have the same release, whose text the writing thread would otherwise make for each. */
    private static volatile ReleaseText lastRelease = new ReleaseText(RunRelease.UNKNOWN, RunRelease.UNKNOWN.id());

    private record ReleaseText(RunRelease release, String text) {}

    private JsonColumns() {}

    private static String write(Object value, Class<?> type) {
        return new String(Wire.write(value, type), StandardCharsets.UTF_8);
    }

    private static <T> T read(String text, Class<T> type) {
        return Wire.read(text.getBytes(StandardCharsets.UTF_8), type);
    }

    static @Nullable JsonNode node(@Nullable String text) {
        return text == null ? null : Json.parseOwn(text);
    }

    public static @Nullable String reply(@Nullable ReplyTo reply) {
        return reply == null ? null : write(reply, ReplyTo.class);
    }

    static @Nullable ReplyTo reply(@Nullable String text) {
        return text == null ? null : read(text, ReplyTo.class);
    }

    public static String message(Message message) {
        return write(message, Message.class);
    }

    public static Message message(String text) {
        return read(text, Message.class);
    }

    public static Outcome.@Nullable Refused refused(@Nullable String text) {
        return text != null && read(text, Outcome.class) instanceof Outcome.Refused refused ? refused : null;
    }

    public static @Nullable String operations(List<OperationRecord> operations) {
        return operations.isEmpty() ? null : write(operations.toArray(OperationRecord[]::new), OperationRecord[].class);
    }

    static List<OperationRecord> operations(@Nullable String text) {
        return text == null ? List.of() : List.of(read(text, OperationRecord[].class));
    }

    /** Returns only the release's id if all other components have their defaults. */
    public static String release(RunRelease release) {
        if (release.equals(RunRelease.of(release.id()))) {
            return release.id();
        }
        var last = lastRelease;
        if (!last.release().equals(release)) {
            last = new ReleaseText(release, write(release, RunRelease.class));
            lastRelease = last;
        }
        return last.text();
    }

    static RunRelease release(@Nullable String text) {
        if (text == null) {
            return RunRelease.UNKNOWN;
        }
        return text.startsWith("{") ? read(text, RunRelease.class) : RunRelease.of(text);
    }

    public static String changes(List<ScheduleChange> changes) {
        return write(changes.toArray(ScheduleChange[]::new), ScheduleChange[].class);
    }

    public static List<ScheduleChange> changes(@Nullable String text) {
        return text == null ? List.of() : List.of(read(text, ScheduleChange[].class));
    }

    public static String envelope(Envelope envelope) {
        return write(envelope, Envelope.class);
    }

    public static Envelope envelope(String text) {
        return read(text, Envelope.class);
    }

    public static String each(EachState state) {
        return write(state, EachState.class);
    }

    public static EachState each(String text) {
        return read(text, EachState.class);
    }

    public static String equalities(Map<String, String> equals) {
        var node = Json.object();
        equals.forEach(node::put);
        return Json.text(node);
    }

    public static Map<String, String> equalities(String text) {
        var result = new LinkedHashMap<String, String>();
        Json.parseOwn(text)
                .properties()
                .forEach(member -> result.put(member.getKey(), member.getValue().asText()));
        return result;
    }
}

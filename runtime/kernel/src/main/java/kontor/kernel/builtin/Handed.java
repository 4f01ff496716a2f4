package kontor.kernel.builtin;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.model.Json;
import kontor.kernel.port.Meters.Called;
import org.jspecify.annotations.Nullable;

/**
 * The result of a channel connector's {@code deliver}. An unavailable server is a result too, not an exception: it is
 * recorded, so that the delivering rule can count and show its attempts.
 *
 * @param outcome the outcome of the attempt
 * @param detail the server's error; null if it accepted the message
 * @param after the seconds that the server asked to wait before a retry; null if it did not say
 * @param back true if the server has just become available again, so that waiting deliveries may be retried immediately
 */
public record Handed(
        Outcome outcome,
        @Nullable String detail,
        @Nullable Long after,
        @Nullable Boolean back) {
    /** The outcome of an attempt to deliver a message. */
    public enum Outcome {
        /** The server has accepted it. */
        SENT,
        /** The server will never accept it. */
        REFUSED,
        /** The server may accept it later: it is down or busy, or the attempt timed out. */
        LATER,
        /** No server is configured. */
        HELD
    }

    /** Creates a result that says nothing about whether the server is back. */
    public Handed(Outcome outcome, @Nullable String detail, @Nullable Long after) {
        this(outcome, detail, after, null);
    }

    public static Handed sent() {
        return new Handed(Outcome.SENT, null, null, null);
    }

    public static Handed refused(String detail) {
        return new Handed(Outcome.REFUSED, detail, null, null);
    }

    public static Handed later(String detail) {
        return new Handed(Outcome.LATER, detail, null, null);
    }

    public static Handed laterAfter(String detail, @Nullable Long seconds) {
        return new Handed(Outcome.LATER, detail, seconds, null);
    }

    public static Handed held() {
        return new Handed(Outcome.HELD, null, null, null);
    }

    /** Returns how the result of a channel's operation counts in the metrics. */
    public static Called outcome(String operation, JsonNode answer) {
        var result = operation.equals("deliver") ? Json.as(answer, Handed.class) : null;
        return switch (result == null ? Outcome.SENT : result.outcome) {
            case SENT, HELD -> Called.DONE;
            case REFUSED -> Called.REFUSED;
            case LATER -> Called.FAILED;
        };
    }

    /** Returns a copy that reports that the server is available again. */
    public Handed andBack() {
        return new Handed(outcome, detail, after, true);
    }
}

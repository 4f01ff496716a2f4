package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.Names;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.sdk.Unless;
import kontor.sdk.builtin.Task;
import org.jetbrains.annotations.ApiStatus;

/**
 * The number under which a wait is stored. A step that waits for the first of several messages has a stored wait for
 * each, and each number identifies all of them, so that one match can end them. A wait on its own has the index of its
 * step.
 *
 * @param step the index of the step
 * @param which its place among the step's waits
 * @param count how many the step has, at most 8
 */
public record WaitKey(int step, int which, int count) {
    private static final String LEFT = "left";

    /** The member of a wait's outcome that names the caller who answered a task. */
    @ApiStatus.Internal
    public static final String DECIDED_BY = "by";

    /** The member of a step's request with the further messages that end it. */
    @ApiStatus.Internal
    public static final String UNLESS = "unless";

    private static final int STEPS = 1 << 24;
    private static final int MAX_WAITS = Unless.MOST + 1;

    public static WaitKey of(int number) {
        return new WaitKey(number % STEPS, number / STEPS % MAX_WAITS, number / STEPS / MAX_WAITS + 1);
    }

    /** The first wait of a step. */
    public static WaitKey of(StepRecord step) {
        return new WaitKey(
                step.index(),
                0,
                StepKind.NEXT.is(step) ? step.request().path(UNLESS).size() + 1 : 1);
    }

    public int number() {
        return step + STEPS * (which + MAX_WAITS * (count - 1));
    }

    /** The numbers of all waits of the step. */
    public IntStream all() {
        return IntStream.range(0, count).map(one -> new WaitKey(step, one, count).number());
    }

    /** The outcome of the step when this wait matches a message. */
    public JsonNode outcome(Message message) {
        var found = Json.object()
                .put("id", message.id())
                .put("accepted", message.accepted().toString());
        if (message.depth() > 0) {
            found.put("depth", message.depth());
        }
        // A task expires in the name of the caller who started its run.
        if (message.type().equals(Names.TASK_COMPLETED)
                && message.cause() != null
                && message.cause().by() != null
                && !message.data().path("outcome").asText().equals(Task.EXPIRED)) {
            found.put(DECIDED_BY, message.cause().by());
        }
        return (which == 0 ? found : found.put("which", which)).set("data", message.data());
    }

    /** A type of message that a step waits for, with its conditions. */
    @ApiStatus.Internal
    public record Awaited(String type, Map<String, String> where) {}

    /** Returns all that a wait's step waits for, in the order of its cases. */
    @ApiStatus.Internal
    public static List<Awaited> casesOf(StepRecord wait) {
        return Stream.concat(
                        Stream.of(new Awaited(wait.target(), where(wait.request()))),
                        wait.request()
                                .path(UNLESS)
                                .valueStream()
                                .map(other -> new Awaited(other.path("type").asText(), where(other))))
                .toList();
    }

    /** Returns the place among its step's cases of the one that has matched. */
    @ApiStatus.Internal
    public static int whichOf(JsonNode outcome) {
        return outcome.path("which").asInt();
    }

    /** Returns the type of the message with which a step has ended, or else that of its first case. */
    @ApiStatus.Internal
    public static String typeOf(String target, JsonNode request, JsonNode outcome) {
        return whichOf(outcome) == 0
                ? target
                : request.path(UNLESS).path(whichOf(outcome) - 1).path("type").asText();
    }

    /** Whether a step has waited for the end of a task first, or has ended with one. */
    @ApiStatus.Internal
    public static boolean isAboutTask(String target, JsonNode request, JsonNode outcome) {
        return target.equals(Names.TASK_COMPLETED)
                || typeOf(target, request, outcome).equals(Names.TASK_COMPLETED);
    }

    /** Returns a copy of an outcome which says that its message stays for later waits. */
    @ApiStatus.Internal
    public static JsonNode left(JsonNode outcome) {
        return outcome.<ObjectNode>deepCopy().put(LEFT, true);
    }

    @ApiStatus.Internal
    public static boolean isLeft(JsonNode outcome) {
        return outcome.has(LEFT);
    }

    /** Whether the message with which a step has ended is one that a run has sent. Its id then has the run's and the step's. */
    @ApiStatus.Internal
    public static boolean isSentByRun(JsonNode outcome) {
        return outcome.has("depth") && outcome.path("id").asText().matches("[^.]+\\.\\d+");
    }

    /** Returns the stamp of the message with which a step has ended. */
    @ApiStatus.Internal
    public static Instant acceptedOf(JsonNode outcome) {
        return Instant.parse(outcome.get("accepted").asText());
    }

    /** Returns the conditions in the recorded request of a wait. */
    @ApiStatus.Internal
    public static Map<String, String> where(JsonNode wait) {
        return wait.path("where")
                .propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().asText()));
    }
}

package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.kernel.Limits;
import kontor.kernel.model.DataClass;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.Json;
import kontor.kernel.model.SecretParts;
import kontor.kernel.model.Sizes;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Turns the result of a business's own code into JSON, and proves at once that a replay can read it. */
public final class StepResults {
    private static final String ADVICE =
            "; return text, a number, a record (in Kotlin, a data class) or an array of records, such as Offer[].class. A record keeps the types of its lists and maps";

    /** The parts of Jackson's messages about its settings and its input, which an author cannot change. */
    private static final Pattern JACKSONS_ADVICE = Pattern.compile(
            "(?s)( by default: add Module| and no properties discovered|: Failed to construct BeanSerializer|\\s+at \\[Source).*");

    private StepResults() {}

    /**
     * Returns the JSON of a result, exactly as a store returns it.
     *
     * @param secretIn returns the name of a secret that JSON contains
     */
    public static JsonNode stored(
            @Nullable Object result, OwnStep step, Function<JsonNode, Optional<String>> secretIn) {
        var json = written(result, step.title());
        // First, because the other refusals may quote the result.
        var secret = secretIn.apply(json);
        if (secret.isPresent()) {
            throw new KontorException(
                    Code.SECRET_IN_RESULT,
                    "the result of " + step.title() + " contains the secret '" + secret.get()
                            + "', and is not recorded; return it without the secret");
        }
        return readBack(result, json, step.type(), step.title());
    }

    /** Returns the JSON of the result of a branch, which cannot read a secret. */
    public static JsonNode stored(@Nullable Object result, Class<?> type, String title) {
        return readBack(result, written(result, title), type, title);
    }

    private static JsonNode readBack(@Nullable Object result, JsonNode written, Class<?> type, String title) {
        var json = written;
        String problem;
        try {
            json = Json.parseOwn(Json.bytes(json));
            problem = difference(result, Json.as(json, type), json);
            var recorded = SecretParts.without(type, json);
            if (!recorded.equals(json)) {
                Json.as(recorded, type);
            }
        } catch (RuntimeException | StackOverflowError e) {
            problem = reason(e);
        }
        if (problem != null) {
            throw unusable(title, "cannot be read back as " + type.getSimpleName() + ": " + problem);
        }
        return json;
    }

    /** Converts a record, a map or JSON to the class of the step's result. */
    public static @Nullable Object converted(@Nullable Object answer, OwnStep step) {
        try {
            return step.type() == Void.class ? null : Json.as(Json.of(answer), step.type());
        } catch (RuntimeException e) {
            throw unusable(step.title(), "cannot be taken from the rehearsal's answer: " + reason(e));
        }
    }

    private static JsonNode written(@Nullable Object result, String title) {
        JsonNode json;
        try {
            json = Json.of(result);
        } catch (RuntimeException | StackOverflowError e) {
            throw unusable(title, "cannot be stored as JSON: " + reason(e));
        }
        long bytes = Sizes.of(json);
        var what = "the result of " + title;
        if (Sizes.isTooDeep(json, bytes)) {
            throw new KontorException(Code.STEP_TOO_LARGE, Sizes.tooDeep(what));
        }
        if (bytes > Limits.VALUE) {
            throw new KontorException(
                    Code.STEP_TOO_LARGE,
                    Limits.exceeded(what, bytes, Limits.VALUE) + "; keep it elsewhere, and return its address");
        }
        return json;
    }

    private static @Nullable String difference(@Nullable Object result, @Nullable Object back, JsonNode json) {
        var lost = lostClass(result, back);
        if (lost != null) {
            return lost;
        }
        return isSame(json, Json.of(back)) ? null : "it comes back with other values";
    }

    // A set may come back in another order.
    private static boolean isSame(JsonNode a, JsonNode b) {
        return Equivalence.test(a, b) || Equivalence.test(sorted(a), sorted(b));
    }

    private static JsonNode sorted(JsonNode value) {
        if (value.isObject()) {
            var object = Json.object();
            value.propertyStream()
                    .sorted(Map.Entry.comparingByKey())
                    .forEach(member -> object.set(member.getKey(), sorted(member.getValue())));
            return object;
        }
        var elements = value.valueStream().map(StepResults::sorted).sorted(Comparator.comparing(Json::text));
        return value.isArray() ? Json.list().addAll(elements.toList()) : value;
    }

    /** Describes a part that comes back as another class, as a record in a plain {@code List.class} does. */
    private static @Nullable String lostClass(@Nullable Object value, @Nullable Object back) {
        if (value == null || back == null) {
            return null;
        }
        return switch (value) {
            case Number _
            when back instanceof Number && value.getClass() != back.getClass() ->
                "a number of the class " + value.getClass().getSimpleName() + " comes back as "
                        + back.getClass().getSimpleName() + ", which is not equal to it";
            case CharSequence text
            when back instanceof CharSequence ->
                text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)
                        ? "a text has half of a surrogate pair, as when substring cuts through an emoji"
                        : null;
            case Date time
            when back instanceof Date other && time.compareTo(other) != 0 ->
                "a Timestamp comes back without its fraction of a millisecond";
            case SortedSet<?> all
            when back instanceof SortedSet<?> other && !Objects.equals(all.comparator(), other.comparator()) ->
                "a sorted set comes back without its comparator";
            case SortedMap<?, ?> all
            when back instanceof SortedMap<?, ?> other && !Objects.equals(all.comparator(), other.comparator()) ->
                "a sorted map comes back without its comparator";
            case Set<?> all when all.equals(back) -> null;
            case Collection<?> all when back instanceof Collection<?> others -> lostClass(all, others);
            case Map<?, ?> all
            when back instanceof Map<?, ?> others ->
                first(all.entrySet().stream()
                        .filter(entry -> entry.getKey() != null)
                        .map(entry -> others.containsKey(entry.getKey())
                                ? lostClass(entry.getValue(), others.get(entry.getKey()))
                                : "a key of the class "
                                        + entry.getKey().getClass().getSimpleName() + " does not come back equal"));
            case Object[] all
            when back instanceof Object[] others -> lostClass(Arrays.asList(all), Arrays.asList(others));
            case Record record
            when back.getClass() == record.getClass() ->
                lostComponent(
                        Stream.of(record.getClass().getRecordComponents()).map(RecordComponent::getAccessor),
                        record,
                        back);
            case Object data
            when back.getClass() == data.getClass() && DataClass.of(data.getClass()) != null ->
                lostComponent(Objects.requireNonNull(DataClass.of(data.getClass())).components().stream(), data, back);
            case JsonNode _ when back instanceof JsonNode -> null;
            default ->
                value.getClass().isInstance(back) || back.getClass().isInstance(value)
                        ? null
                        : value.getClass().getSimpleName() + " comes back as "
                                + back.getClass().getSimpleName();
        };
    }

    private static @Nullable String lostClass(Collection<?> values, Collection<?> back) {
        var others = back.iterator();
        return first(values.stream().limit(back.size()).map(value -> lostClass(value, others.next())));
    }

    private static @Nullable String lostComponent(Stream<Method> accessors, Object value, Object back) {
        return first(accessors.map(accessor -> lostClass(read(accessor, value), read(accessor, back))));
    }

    private static @Nullable String first(Stream<@Nullable String> findings) {
        return findings.filter(Objects::nonNull).findFirst().orElse(null);
    }

    private static @Nullable Object read(Method accessor, Object record) {
        try {
            return accessor.trySetAccessible() ? accessor.invoke(record) : null;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    // Not shortened here: a part of a secret would not be struck.
    private static String reason(Throwable thrown) {
        var message = Objects.requireNonNullElse(
                thrown.getMessage(), thrown.getClass().getSimpleName());
        return JACKSONS_ADVICE.matcher(message).replaceAll("");
    }

    private static KontorException unusable(String title, String problem) {
        return new KontorException(Code.STEP_RESULT_UNUSABLE, "the result of " + title + " " + problem + ADVICE);
    }
}

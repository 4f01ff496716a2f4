package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.provision.Secrets;
import org.jetbrains.annotations.ApiStatus;

/**
 * The steps of {@code user.newToken} and {@code user.newCode}. Unlike a {@code @Secret} result, the value is in the run's record: rules compute
 * with it, so no backtest or replay could do without it. The routes that show a record hide it.
 */
@ApiStatus.Internal
public final class RandomTokens {
    private static final String TOKEN = "keys.token";
    private static final String CODE = "keys.code";
    private static final int TOKEN_BYTES = 16;

    /** A number below 1,000 also occurs as an index or in a time, where striking it would damage the record and give the code away. */
    private static final Pattern DISTINCT_NUMBER = Pattern.compile("0*[1-9][0-9]{3,}");

    /** A code with or without its leading zeros, a token, or the shortest Base64 that is struck. */
    private static final Pattern ANY_SPELLING = Pattern.compile("[0-9]{4}|[\\p{Alnum}+/]{12}");

    private RandomTokens() {}

    /** Whether a value has anything that {@link #hide} could strike, whatever was drawn. */
    public static boolean mayBeIn(JsonNode value) {
        if (value.isContainerNode()) {
            return value.propertyStream()
                            .anyMatch(member ->
                                    ANY_SPELLING.matcher(member.getKey()).find())
                    || value.valueStream().anyMatch(RandomTokens::mayBeIn);
        }
        return value.isNumber()
                ? value.doubleValue() >= 1_000
                : ANY_SPELLING.matcher(value.asText()).find();
    }

    /** Returns the answer to {@code keys.token}. */
    public static JsonNode token(RandomGenerator random) {
        var bytes = new byte[TOKEN_BYTES];
        random.nextBytes(bytes);
        return Json.of(HexFormat.of().formatHex(bytes));
    }

    /** Returns the answer to {@code keys.code}. */
    public static JsonNode code(JsonNode request, RandomGenerator random) {
        return Json.of(random.ints(request.path("digits").asInt(), 0, 10)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining()));
    }

    /** Whether a call of this target draws a value. */
    public static boolean isDrawnBy(String target) {
        return target.equals(TOKEN) || target.equals(CODE);
    }

    /** Makes secrets of the values that these steps have drawn. */
    public static void hide(List<StepRecord> steps, Secrets secrets) {
        for (var step : steps) {
            if (StepKind.CALL.is(step)
                    && isDrawnBy(step.target())
                    && step.outcome() instanceof Outcome.Done(var value)) {
                hide(step.target(), value, secrets);
            }
        }
    }

    /** Makes a secret of one value, unless it was erased. */
    public static void hide(String target, JsonNode value, Secrets secrets) {
        if (isKnown(value)) {
            if (target.equals(TOKEN)) {
                secrets.hide("token", value.textValue());
            } else {
                secrets.hideEverywhere("code", value.textValue());
                if (DISTINCT_NUMBER.matcher(value.textValue()).matches()) {
                    secrets.hideNumber("code", new BigDecimal(value.textValue()));
                }
            }
        }
    }

    /** Whether a recorded answer is the value itself, and neither hidden nor erased. */
    public static boolean isKnown(JsonNode value) {
        return value.isTextual() && value.textValue().chars().allMatch(HexFormat::isHexDigit);
    }
}

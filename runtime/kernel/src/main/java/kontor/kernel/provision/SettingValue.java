package kontor.kernel.provision;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Pattern;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shapes;
import kontor.kernel.text.NumberText;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * Reads a setting as the type that a rule asks for. A configuration has no types of its own: a variable that it
 * substitutes is text, and a postcode looks like a number.
 */
final class SettingValue {
    private static final Pattern DURATION =
            Pattern.compile("(\\d{1,9}) *(ms|s|m|h|d|(?:millisecond|second|minute|hour|day)s?)");
    private static final Pattern DIGITS = Pattern.compile("[+-]?\\d+");

    private SettingValue() {}

    /** Refused (KON-1241) if the setting is no value of the type. */
    static JsonNode of(String name, JsonNode given, Class<?> type) {
        var shape = type.isArray() ? new Shape.ListOf(Shapes.of(type.componentType())) : Shapes.of(type);
        var fit = Fit.whole(typed(given, shape), shape, "");
        if (!fit.fits()) {
            throw misfit(
                    name,
                    type,
                    fit.problems().stream()
                            .map(one -> one.pointer().isEmpty()
                                    ? one.detail()
                                    : one.pointer().substring(1) + ": " + one.detail())
                            .collect(joining("; ")));
        }
        try {
            // A record's constructor, or a type such as URI, may refuse what its shape allows.
            var _ = Json.as(fit.value(), type);
        } catch (KontorException e) {
            throw misfit(name, type, String.valueOf(e.getMessage()));
        }
        return fit.value();
    }

    private static KontorException misfit(String name, Class<?> type, String problem) {
        return new KontorException(
                Code.SETTING_MISFIT,
                "the setting '" + name + "' cannot be read as " + type.getSimpleName() + ": " + problem
                        + "; correct kontor.settings." + name);
    }

    /** Converts what can be converted, and leaves the rest for {@link Fit} to refuse. */
    private static JsonNode typed(JsonNode given, Shape shape) {
        if (given.isContainerNode()) {
            return members(given, shape);
        }
        if (given.isNull()) {
            return given;
        }
        var text = given.isNumber() ? given.decimalValue().toPlainString() : given.asText();
        var word = text.strip().toLowerCase(Locale.ROOT);
        return switch (shape) {
            case Shape.Text _ -> Json.of(text);
            // In much of the world 1.000 is a thousand.
            case Shape.Whole _ -> DIGITS.matcher(word).matches() ? number(text) : Json.of(text);
            case Shape.Decimal _, Shape.Floating _ -> number(text);
            case Shape.Bool _ -> flag(word, given);
            case Shape.Choice _ -> Json.of(word.replace('-', '_'));
            case Shape.Time(var type) when type == Duration.class -> duration(text);
            default -> given;
        };
    }

    private static JsonNode members(JsonNode given, Shape shape) {
        if (given.isArray() && shape instanceof Shape.ListOf(var element)) {
            var list = Json.list();
            given.forEach(one -> list.add(typed(one, element)));
            return list;
        }
        if (given.isObject() && shape instanceof Shape.MapOf(var value)) {
            var map = Json.object();
            given.properties().forEach(member -> map.set(member.getKey(), typed(member.getValue(), value)));
            return map;
        }
        return given.isObject() && shape instanceof Shape.Struct struct ? components(given, struct) : given;
    }

    // Configurations write late-fee for lateFee. If both are given, the former stays and is refused as unknown.
    private static JsonNode components(JsonNode given, Shape.Struct struct) {
        var object = Json.object();
        for (var member : given.properties()) {
            var name = struct.fields().stream()
                    .map(Shape.FieldShape::name)
                    .filter(one -> !given.has(one)
                            && !object.has(one)
                            && one.equalsIgnoreCase(member.getKey().replaceAll("[-_]", "")))
                    .findFirst()
                    .orElse(member.getKey());
            var field = struct.field(name);
            object.set(name, field == null ? member.getValue() : typed(member.getValue(), field.shape()));
        }
        return object;
    }

    private static JsonNode number(String text) {
        try {
            return Json.of(NumberText.decimal(text));
        } catch (NumberFormatException e) {
            return Json.of(text);
        }
    }

    private static JsonNode flag(String word, JsonNode given) {
        return switch (word) {
            case "true", "yes", "on" -> Json.of(true);
            case "false", "no", "off" -> Json.of(false);
            default -> given;
        };
    }

    private static JsonNode duration(String text) {
        var parts = DURATION.matcher(text.strip());
        if (!parts.matches()) {
            return Json.of(text);
        }
        var unit = switch (parts.group(2)) {
            case "ms", "millisecond", "milliseconds" -> ChronoUnit.MILLIS;
            case "s", "second", "seconds" -> ChronoUnit.SECONDS;
            case "m", "minute", "minutes" -> ChronoUnit.MINUTES;
            case "h", "hour", "hours" -> ChronoUnit.HOURS;
            default -> ChronoUnit.DAYS;
        };
        return Json.of(Duration.of(Long.parseLong(parts.group(1)), unit));
    }
}

package kontor.templates;

import io.pebbletemplates.pebble.error.PebbleException;
import io.pebbletemplates.pebble.extension.AbstractExtension;
import io.pebbletemplates.pebble.extension.Filter;
import io.pebbletemplates.pebble.template.EvaluationContext;
import io.pebbletemplates.pebble.template.PebbleTemplate;
import java.time.DateTimeException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The filters that format JSON values for a {@link MailReader}: {@code day}, {@code time} and {@code money}; and {@code default}
 * for values that may be null.
 */
final class TemplateFilters extends AbstractExtension {
    /** The variables in which a mail names its reader. A filter's arguments {@code locale} and {@code zone} take precedence. */
    static final String LOCALE = "readerLocale";

    static final String ZONE = "readerZone";

    private static final String CURRENCY = "currency";

    @Override
    public Map<String, Filter> getFilters() {
        var ofTimes = List.of("locale", "zone");
        return Map.of(
                "day",
                        new Formatter(
                                "a date or time, as 2026-11-01T00:00:00Z",
                                ofTimes,
                                (reader, text, _) -> reader.day(text)),
                "time",
                        new Formatter(
                                "a time, as 2026-11-01T00:00:00Z", ofTimes, (reader, text, _) -> reader.time(text)),
                "money", new Formatter("a number, as 29.9", List.of(CURRENCY, "locale"), TemplateFilters::money),
                "default", new Default());
    }

    @Override
    public Map<String, io.pebbletemplates.pebble.extension.Function> getFunctions() {
        return Map.of(BoundedRange.FUNCTION_NAME, new BoundedRange());
    }

    // The currency of an invoice in euros is null, which is not the same as naming none.
    private static String money(MailReader reader, String text, Map<String, Object> args) {
        return args.containsKey(CURRENCY) ? reader.money(text, args.get(CURRENCY)) : reader.amount(text);
    }

    @FunctionalInterface
    private interface Form {
        String write(MailReader reader, String text, Map<String, Object> args);
    }

    /** A filter that formats a value; null stays null. */
    private record Formatter(String expected, List<String> arguments, Form form) implements Filter {
        @Override
        public List<String> getArgumentNames() {
            return arguments;
        }

        private static @Nullable Object either(@Nullable Object argument, @Nullable Object variable) {
            return argument == null ? variable : argument;
        }

        @Override
        public @Nullable Object apply(
                @Nullable Object input,
                Map<String, Object> args,
                PebbleTemplate self,
                EvaluationContext context,
                int lineNumber) {
            if (input == null) {
                return null;
            }
            try {
                var reader = MailReader.of(
                        either(args.get("locale"), context.getVariable(LOCALE)),
                        either(args.get("zone"), context.getVariable(ZONE)));
                return form.write(reader, input.toString(), args);
            } catch (DateTimeException | NumberFormatException e) {
                throw new PebbleException(
                        e, "expected " + expected + ", got '" + input + "'", lineNumber, self.getName());
            } catch (IllegalArgumentException e) {
                throw new PebbleException(e, e.getMessage(), lineNumber, self.getName());
            }
        }
    }

    // Pebble's own filter treats a misspelt variable as an absent value, which hides the mistake.
    private record Default() implements Filter {
        @Override
        public List<String> getArgumentNames() {
            return List.of("default");
        }

        @Override
        public @Nullable Object apply(
                @Nullable Object input,
                Map<String, Object> args,
                PebbleTemplate self,
                EvaluationContext context,
                int lineNumber) {
            return input == null || input.toString().isBlank() ? args.get("default") : input;
        }
    }
}

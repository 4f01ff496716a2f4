package kontor.templates;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.NumberFormat;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.Arrays;
import java.util.Currency;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import kontor.kernel.text.TimeText;
import org.jspecify.annotations.Nullable;

/**
 * The reader of a mail, for whom amounts, days and times are written.
 *
 * @param locale the language and country; null for English with the day before the month and a clock of 24 hours
 * @param zone the time zone
 */
record MailReader(@Nullable Locale locale, ZoneId zone) {
    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d MMMM uuuu", Locale.ENGLISH);
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("d MMMM uuuu, HH:mm", Locale.ENGLISH);
    private static final ZoneId UTC = ZoneId.of("UTC");

    // Listing the locales takes a moment, which only mails with a locale should pay.
    private static final class Languages {
        static final Set<String> KNOWN = Arrays.stream(Locale.getAvailableLocales())
                .map(Locale::getLanguage)
                .filter(language -> !language.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the reader with a locale such as {@code de-CH} and a zone such as {@code Europe/Zurich}; each may be null. */
    static MailReader of(@Nullable Object locale, @Nullable Object zone) {
        return new MailReader(
                isBlank(locale) ? null : locale(String.valueOf(locale).strip()),
                isBlank(zone) ? UTC : zone(String.valueOf(zone).strip()));
    }

    private static boolean isBlank(@Nullable Object value) {
        return value == null || value.toString().isBlank();
    }

    private static Locale locale(String tag) {
        // A Locale in JSON has Java's form, such as zh_TW_#Hant.
        var parts = tag.split("_#", -1);
        var locale = Locale.forLanguageTag(parts[0].replace('_', '-'));
        if (!Languages.KNOWN.contains(locale.getLanguage())) {
            throw new IllegalArgumentException("expected a locale, as de-CH, got '" + tag + "'");
        }
        return parts.length > 1 && parts[1].matches("[A-Za-z]{4}")
                ? new Locale.Builder().setLocale(locale).setScript(parts[1]).build()
                : locale;
    }

    private static ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("expected a time zone, as Europe/Zurich, got '" + name + "'", e);
        }
    }

    /** Returns the locale of numbers and names. */
    Locale language() {
        return Objects.requireNonNullElse(locale, Locale.ENGLISH);
    }

    String day(String text) {
        var day = text.length() == "2026-11-01".length()
                ? LocalDate.parse(text)
                : here(text).toLocalDate();
        return day.format(
                locale == null
                        ? DAY
                        : DateTimeFormatter.ofLocalizedDate(FormatStyle.LONG).withLocale(locale));
    }

    String time(String text) {
        var format = locale == null
                ? TIME
                : DateTimeFormatter.ofLocalizedDateTime(FormatStyle.LONG, FormatStyle.SHORT)
                        .withLocale(locale);
        var time = here(text);
        return time.format(format) + time.format(DateTimeFormatter.ofPattern(" z", language()));
    }

    private ZonedDateTime here(String text) {
        return TimeText.instant(text).atZone(zone);
    }

    /** Writes an amount with two decimal places, and no currency. */
    String amount(String text) {
        return format(NumberFormat.getNumberInstance(language()), 2, text);
    }

    /** Writes an amount with the sign and the decimal places of a currency; a blank code means euros. */
    String money(String text, @Nullable Object code) {
        var currency = currency(isBlank(code) ? "EUR" : String.valueOf(code).strip());
        var format = NumberFormat.getCurrencyInstance(language());
        format.setCurrency(currency);
        return format(format, Math.max(currency.getDefaultFractionDigits(), 0), text);
    }

    private static Currency currency(String code) {
        try {
            return Currency.getInstance(code.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("expected a currency, as CHF, got '" + code + "'", e);
        }
    }

    private static String format(NumberFormat format, int digits, String text) {
        format.setMinimumFractionDigits(digits);
        format.setMaximumFractionDigits(digits);
        return format.format(new BigDecimal(text).setScale(digits, RoundingMode.HALF_UP));
    }
}

package kontor.node.cli.terminal;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses a past moment as people type it: a time with an optional day and zone, or an age. The commands print UTC, and people think in their
 * own zone, so a time without a zone is accepted only where the two are the same.
 */
public final class MomentConverter implements ITypeConverter<Instant> {
    private static final Pattern TIME = Pattern.compile(
            "(?:(\\d{4}-\\d\\d-\\d\\d)(?:[Tt]|\\s+))?(\\d\\d?:\\d\\d(?::\\d\\d(?:\\.\\d{1,9})?)?)\\s*([A-Za-z+-]\\S*)?");
    private static final Pattern AGE =
            Pattern.compile("(\\d{1,6})\\s*(s|m|h|d)(?:ec|econd|in|inute|our|ay)?s?(?:\\s+ago)?");

    private final InstantSource clock;
    private final ZoneId local;

    public MomentConverter() {
        this(InstantSource.system(), ZoneId.systemDefault());
    }

    MomentConverter(InstantSource clock, ZoneId local) {
        this.clock = clock;
        this.local = local;
    }

    @Override
    public Instant convert(String value) {
        var text = value.strip();
        var age = AGE.matcher(text);
        if (age.matches() && !text.matches("\\d+\\s*ms.*")) {
            return clock.instant().minus(TimeFormat.Converter.duration(Long.parseLong(age.group(1)), age.group(2)));
        }
        var moment = parse(text);
        if (moment.isAfter(clock.instant())) {
            throw new TypeConversionException(
                    "'" + text + "' is " + moment + ", which is in the future; leave out --at for the newest state");
        }
        return moment;
    }

    private Instant parse(String text) {
        var time = TIME.matcher(text);
        if (!time.matches()) {
            throw invalid(text);
        }
        try {
            var zone = time.group(3) == null ? local : ZoneId.of(time.group(3).replaceFirst("^(?i)(z|utc)$", "Z"));
            var day =
                    time.group(1) == null ? LocalDate.ofInstant(clock.instant(), zone) : LocalDate.parse(time.group(1));
            var typed = LocalDateTime.of(day, LocalTime.parse(time.group(2).replaceFirst("^\\d:", "0$0")));
            var offsets = zone.getRules().getValidOffsets(typed);
            if (offsets.size() != 1) {
                throw new TypeConversionException("the clocks of " + zone + " changed at '" + text
                        + "'; write an offset such as +01:00 instead of the zone");
            }
            if (time.group(3) == null && !offsets.getFirst().equals(ZoneOffset.UTC)) {
                throw new TypeConversionException(
                        "'" + text + "' has no zone; write '" + text + " " + local + "' or '" + text + " UTC'");
            }
            return typed.toInstant(offsets.getFirst());
        } catch (DateTimeException e) {
            throw invalid(text);
        }
    }

    private static TypeConversionException invalid(String text) {
        return new TypeConversionException(
                "expected a time such as 2026-11-29T14:01:00Z, '2026-11-29 14:01 Europe/Berlin'"
                        + " or '14:01 UTC', or an age such as 15m, 2h or 7d; got '" + text + "'");
    }
}

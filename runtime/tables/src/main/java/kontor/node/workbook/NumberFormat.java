package kontor.node.workbook;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.poi.ss.usermodel.BuiltinFormats;
import org.jspecify.annotations.Nullable;

/** The format of a cell. It alone says that a number is a date, a percentage, an amount or a code with zeros. */
public final class NumberFormat {
    /** Text in quotes, an escaped character, padding, an instruction in brackets, or a sign of the format itself. */
    private static final Pattern TOKEN =
            Pattern.compile("\"[^\"]*\"|\\\\.|[_*].|\\[[^\\]]*]|(?i:general|am/pm|a/p|e[+-])|.", Pattern.DOTALL);

    private static final Pattern CONDITION = Pattern.compile("\\[(<=|>=|<|>|=)(-?\\d{1,18})]");
    private static final Pattern ELAPSED = Pattern.compile("(?i)\\[(h+|m+|s+)]");

    static final NumberFormat GENERAL = of("General");

    /** The meaning of a number. */
    public enum Kind {
        NUMBER,
        /** Days since the workbook's epoch; the fraction is the time of day. */
        DATE,
        TIME,
        /** A length of time, in days. */
        ELAPSED
    }

    private final String code;
    private final List<Section> sections = new ArrayList<>();
    private final Kind kind;
    private final int decimals;
    private final @Nullable String unit;

    /** One of the parts between semicolons: its signs such as {@code #,##0.00}, and its literal text. */
    private static final class Section {
        private final StringBuilder signs = new StringBuilder();
        private final StringBuilder literal = new StringBuilder();
        private final List<String> tokens = new ArrayList<>();
        private @Nullable MatchResult condition;
        private boolean elapsed;

        void add(String token) {
            var condition = CONDITION.matcher(token);
            if (condition.matches()) {
                this.condition = condition.toMatchResult();
            }
            elapsed |= ELAPSED.matcher(token).matches();
            tokens.add(token);
            if (isSign(token)) {
                signs.append(token.length() == 1 ? token.toLowerCase(Locale.ROOT) : "~");
            } else {
                literal.append(literal(token));
            }
        }

        boolean has(String anyOf) {
            return signs.chars().anyMatch(sign -> anyOf.indexOf(sign) >= 0);
        }

        boolean appliesTo(BigDecimal number) {
            if (condition == null) {
                return true;
            }
            int order = number.compareTo(new BigDecimal(condition.group(2)));
            return condition.group(1).contains(order < 0 ? "<" : order > 0 ? ">" : "=");
        }
    }

    private NumberFormat(String code) {
        this.code = code;
        sections.add(new Section());
        for (var tokens = TOKEN.matcher(code); tokens.find(); ) {
            if (tokens.group().equals(";")) {
                sections.add(new Section());
            } else {
                sections.getLast().add(tokens.group());
            }
        }
        var first = sections.getFirst();
        kind = kind(first);
        decimals = first.has("~") ? 0 : zerosAfterPoint(first.signs.toString()) + (first.has("%") ? 2 : 0);
        var shown = first.literal.toString().replaceAll("[\\h()+\\-/:]", "");
        unit = shown.isEmpty() ? null : shown;
    }

    static NumberFormat of(String code) {
        return new NumberFormat(code);
    }

    /** Returns a format that files name only by its number. */
    static NumberFormat builtIn(int id) {
        // The dates and times of East Asian and Thai versions.
        if (id == 32 || id == 33 || id == 75 || id == 76) {
            return of("h:mm:ss");
        }
        if ((id >= 27 && id <= 36) || (id >= 50 && id <= 58) || (id >= 71 && id <= 81)) {
            return of("yyyy-mm-dd");
        }
        var code = BuiltinFormats.getBuiltinFormat(id);
        return code == null || code.startsWith("reserved") ? GENERAL : of(code);
    }

    private static boolean isSign(String token) {
        return token.length() == 1 ? "0#?.,%@yYmMdDhHsS".contains(token) : Character.isLetter(token.charAt(0));
    }

    private static String literal(String token) {
        if (token.length() == 1) {
            return token;
        }
        return switch (token.charAt(0)) {
            case '"' -> token.substring(1, token.length() - 1);
            case '\\' -> token.substring(1);
            // [$€-407] is a currency with a locale.
            case '[' -> token.startsWith("[$") ? token.substring(2).replaceFirst("(-.*)?]$", "") : "";
            case '_', '*' -> "";
            default -> token;
        };
    }

    private static Kind kind(Section section) {
        if (section.elapsed) {
            return Kind.ELAPSED;
        }
        // The only digits of a time are those of a fraction of a second; "0.00 DM" is an amount.
        if (section.signs.toString().replaceAll("s[.,]0+", "s").matches(".*[0#?].*")) {
            return Kind.NUMBER;
        }
        if (section.has("yd")) {
            return Kind.DATE;
        }
        return section.has("hs") ? Kind.TIME : section.has("m") ? Kind.DATE : Kind.NUMBER;
    }

    private static int zerosAfterPoint(String signs) {
        int point = signs.indexOf('.');
        return point < 0
                ? 0
                : (int) signs.substring(point)
                        .chars()
                        .filter(sign -> sign == '0')
                        .count();
    }

    public String code() {
        return code;
    }

    public Kind kind() {
        return kind;
    }

    /** Returns how many decimals of the value are always shown. */
    public int decimals() {
        return decimals;
    }

    public boolean isPercentage() {
        return sections.getFirst().has("%");
    }

    /** Returns the text that is shown with a number or a time, such as {@code €}, {@code CHF} or {@code UTC}, or null. */
    public @Nullable String unit() {
        return unit;
    }

    /**
     * Returns a whole number as a format of digits and literal text shows it, such as {@code 00000} or
     * {@code "K-"000}. Returns null for other numbers and formats.
     */
    public @Nullable String masked(BigDecimal number) {
        var section = sections.stream()
                .filter(one -> one.appliesTo(number))
                .findFirst()
                .orElse(null);
        if (section == null
                || !section.signs.toString().matches("[0#]+")
                || number.signum() < 0
                || number.stripTrailingZeros().scale() > 0) {
            return null;
        }
        var digits = new StringBuilder(number.toBigInteger().toString());
        int places = section.signs.length();
        var text = new StringBuilder();
        for (var token : section.tokens.reversed()) {
            if (!isSign(token)) {
                text.insert(0, literal(token));
                continue;
            }
            // The leftmost place takes all digits that remain.
            places--;
            int from = places == 0 ? 0 : Math.max(0, digits.length() - 1);
            text.insert(0, digits.isEmpty() && token.equals("0") ? "0" : digits.substring(from));
            digits.setLength(from);
        }
        return text.toString().strip();
    }
}

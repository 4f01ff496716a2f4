package kontor.kernel.builtin;

import static kontor.sdk.Do.refuse;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Currency;
import org.jspecify.annotations.Nullable;

/** Amounts in a currency. Rows and messages that name none are in euros. */
final class Amounts {
    private static final Currency EURO = Currency.getInstance("EUR");

    private Amounts() {}

    static Currency currency(@Nullable Currency named) {
        return named == null ? EURO : named;
    }

    static boolean isSame(@Nullable Currency a, @Nullable Currency b) {
        return currency(a).equals(currency(b));
    }

    /** Returns the decimal places of the currency's minor unit, by ISO 4217. */
    static int digits(@Nullable Currency named) {
        int digits = currency(named).getDefaultFractionDigits();
        if (digits < 0) {
            throw refuse(named + " has no minor unit; expected the code of money that is paid with, such as CHF");
        }
        return digits;
    }

    static BigDecimal minorUnit(@Nullable Currency named) {
        return BigDecimal.valueOf(1, digits(named));
    }

    /** Rounds half up to the currency's minor unit. */
    static BigDecimal round(BigDecimal amount, @Nullable Currency named) {
        return amount.setScale(digits(named), RoundingMode.HALF_UP);
    }

    /** Writes an amount for a message, with its currency if it names one. */
    static String text(BigDecimal amount, @Nullable Currency named) {
        return amount.toPlainString() + (named == null ? "" : " " + named);
    }
}

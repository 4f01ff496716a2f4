package kontor.sdk.words;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Currency;
import java.util.Objects;

/**
 * An amount with its currency, such as {@code eur("29")} or {@code money("3200", "JPY")}. Two are equal if they have the same value.
 *
 * @param amount has the decimal places of the currency, or more if it needs them, as the price of one API call may
 * @param currency its currency
 */
public record Money(BigDecimal amount, Currency currency) {
    public Money {
        Objects.requireNonNull(currency, "currency");
        amount = amount.setScale(
                Math.max(amount.stripTrailingZeros().scale(), digitsOf(currency)), RoundingMode.UNNECESSARY);
    }

    private static int digitsOf(Currency currency) {
        return Math.max(0, currency.getDefaultFractionDigits());
    }

    /** Returns the amount rounded half up to the decimal places of its currency. */
    public Money rounded() {
        return new Money(amount.setScale(digitsOf(currency), RoundingMode.HALF_UP), currency);
    }

    /** Returns a text such as {@code 29.00 EUR}. */
    @Override
    public String toString() {
        return amount.toPlainString() + " " + currency;
    }
}

package kontor.subscriptions;

import java.math.BigDecimal;
import java.util.Currency;

/** The least amounts that Stripe charges: https://docs.stripe.com/currencies#minimum-and-maximum-charge-amounts. */
final class MinimumCharges {
    private MinimumCharges() {}

    static BigDecimal of(Currency currency) {
        return new BigDecimal(
                switch (currency.getCurrencyCode()) {
                    case "GBP" -> "0.30";
                    case "AED", "MYR", "PLN", "RON" -> "2.00";
                    case "DKK" -> "2.50";
                    case "NOK", "SEK" -> "3.00";
                    case "HKD" -> "4.00";
                    case "MXN", "THB" -> "10.00";
                    case "CZK" -> "15.00";
                    case "HUF" -> "175.00";
                    default -> currency.getDefaultFractionDigits() == 0 ? "50" : "0.50";
                });
    }
}

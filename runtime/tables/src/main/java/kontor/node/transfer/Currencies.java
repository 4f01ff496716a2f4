package kontor.node.transfer;

import java.util.Currency;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The currency signs of one column. A field holds only the number, so they must all mean the same currency. */
final class Currencies {
    /** The codes that each sign may stand for, where the sign is no code itself. */
    private static final Map<String, Set<String>> SIGNS = signs("""
            $ USD CAD AUD NZD MXN ARS CLP COP SGD HKD TWD BRL;€ EUR;£ GBP EGP;¥ JPY CNY;￥ JPY CNY;円 JPY;元 CNY TWD;\
            ₹ INR;rs INR PKR LKR;₽ RUB;руб RUB BYN;р RUB BYN;₴ UAH;грн UAH;₺ TRY;tl TRY;₩ KRW;원 KRW;₪ ILS;฿ THB;₫ VND;\
            zł PLN;kč CZK;ft HUF;lei RON;лв BGN;kr SEK NOK DKK ISK;fr CHF;sfr CHF;euro EUR;us$ USD;ca$ CAD;c$ CAD;\
            a$ AUD;au$ AUD;nz$ NZD;hk$ HKD;s$ SGD;mx$ MXN;r$ BRL;nt$ TWD;cn¥ CNY;jp¥ JPY""");

    private static final Set<String> CODES = new HashSet<>(Currency.getAvailableCurrencies().stream()
            .map(Currency::getCurrencyCode)
            .toList());

    private final String column;
    private final Set<String> seen = new TreeSet<>();
    private final Set<String> possible = new HashSet<>();
    private @Nullable Sighting narrowest;
    private @Nullable Sighting other;

    Currencies(String column) {
        this.column = column;
    }

    private static Map<String, Set<String>> signs(String table) {
        Map<String, Set<String>> signs = new HashMap<>();
        for (var entry : table.split(";", -1)) {
            var parts = List.of(entry.split(" "));
            signs.put(parts.getFirst(), Set.copyOf(parts.subList(1, parts.size())));
        }
        return signs;
    }

    /** Returns whether a text is a currency's sign, code or abbreviation. */
    static boolean isOne(String text) {
        return CODES.contains(text)
                || (SIGNS.containsKey(key(text)) && !text.startsWith("ft"))
                // Feet are no forints, and a cent is a hundredth of the unit that the field may hold.
                || (text.length() == 1
                        && Character.getType(text.charAt(0)) == Character.CURRENCY_SYMBOL
                        && !text.equals("¢"));
    }

    private static String key(String sign) {
        return (sign.endsWith(".") ? sign.substring(0, sign.length() - 1) : sign).toLowerCase(Locale.ROOT);
    }

    /** Notes the sign of a cell. */
    void see(String sign, Sighting cell) {
        if (other != null || !seen.add(sign)) {
            return;
        }
        var codes = SIGNS.getOrDefault(key(sign), Set.of(sign));
        if (narrowest != null && codes.stream().noneMatch(possible::contains)) {
            other = cell;
        } else if (narrowest == null ? possible.addAll(codes) : possible.retainAll(codes)) {
            narrowest = cell;
        }
    }

    /** Throws {@link Unclear} if the column has several currencies. */
    void refuseMixed() {
        if (other != null) {
            throw new Unclear(other.in(column) + " is in another currency than " + narrowest
                    + ", and the field holds only the number; import one currency at a time, or move the currencies to"
                    + " a column of their own");
        }
    }

    List<Note> notes() {
        return seen.isEmpty()
                ? List.of()
                : List.of(new Note(
                        Note.Kind.CURRENCY,
                        column,
                        "the currency " + String.join(", ", seen) + " is dropped, as from " + narrowest));
    }
}

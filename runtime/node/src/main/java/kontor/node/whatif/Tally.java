package kontor.node.whatif;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kontor.kernel.entity.Stored;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;

/** Counts mails, calls and writes, and adds up the changes of decimal fields. */
final class Tally {
    long mails;
    long calls;
    long writes;
    private final Map<Amount, BigDecimal> sums = new TreeMap<>(Amount.ORDER);

    /** Names the sums of one report. A name has the currency only if the report has several for its field. */
    static final class Keys {
        private final Map<Amount, String> keys = new HashMap<>();

        Keys(Tally total) {
            var byField = total.sums.keySet().stream().collect(Collectors.groupingBy(Amount::name));
            byField.forEach((field, amounts) -> amounts.forEach(amount -> keys.put(
                    amount,
                    amounts.size() == 1 || amount.currency() == null ? field : field + " " + amount.currency())));
        }

        Map<String, BigDecimal> sums(Tally part) {
            var named = new TreeMap<String, BigDecimal>();
            part.sums.forEach((amount, sum) -> named.put(keys.get(amount), sum));
            return named;
        }

        Map<String, String> currencies() {
            var currencies = new TreeMap<String, String>();
            keys.forEach((amount, key) -> currencies.compute(key, (_, _) -> amount.currency()));
            return currencies;
        }
    }

    void add(NounModel noun, Stored write) {
        writes++;
        for (var field : noun.fields()) {
            if (field.shape() instanceof Shape.Decimal) {
                Amount.changes(noun, field.name(), write.before(), write.after())
                        .forEach((amount, change) -> sums.merge(amount, change.difference(), BigDecimal::add));
            }
        }
    }

    Tally plus(Tally other) {
        var both = new Tally();
        for (var one : List.of(this, other)) {
            both.mails += one.mails;
            both.calls += one.calls;
            both.writes += one.writes;
            one.sums.forEach((field, sum) -> both.sums.merge(field, sum, BigDecimal::add));
        }
        return both;
    }
}

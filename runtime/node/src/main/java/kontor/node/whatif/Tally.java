package kontor.node.whatif;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Stored;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.where.Matching;

/** Counts mails, calls and writes, and adds up the changes of decimal fields. */
final class Tally {
    long mails;
    long calls;
    long writes;
    final Map<String, BigDecimal> sums = new TreeMap<>();

    /** Returns a field of an entity as a number; zero if it has none. */
    static BigDecimal number(EntityState entity, String field) {
        var value = entity.exists() ? Matching.at(entity.state(), field) : null;
        return value != null && value.isNumber() ? value.decimalValue() : BigDecimal.ZERO;
    }

    void add(NounModel noun, Stored write) {
        writes++;
        for (var field : noun.fields()) {
            var change = number(write.after(), field.name()).subtract(number(write.before(), field.name()));
            if (field.shape() instanceof Shape.Decimal && change.signum() != 0) {
                sums.merge(noun.name() + "." + field.name(), change, BigDecimal::add);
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

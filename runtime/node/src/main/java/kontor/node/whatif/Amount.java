package kontor.node.whatif;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.AmountCurrency;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.where.Matching;
import org.jspecify.annotations.Nullable;

/**
 * A numeric field in one currency. Amounts in different currencies are never added.
 *
 * @param currency null if the field has none
 */
record Amount(String noun, String field, @Nullable String currency) {
    static final Comparator<Amount> ORDER = Comparator.comparing(Amount::name)
            .thenComparing(Amount::currency, Comparator.nullsFirst(Comparator.naturalOrder()));

    /** The values of a field before and after a change. */
    record Change(BigDecimal before, BigDecimal after) {
        BigDecimal difference() {
            return after.subtract(before);
        }
    }

    /** Returns how a field differs between two states. An amount that changes its currency leaves one and enters the other. */
    static Map<Amount, Change> changes(NounModel noun, String field, EntityState before, EntityState after) {
        var was = number(before, field);
        var is = number(after, field);
        var changes = new TreeMap<Amount, Change>(ORDER);
        if (was.signum() != 0) {
            changes.put(of(noun, field, before), new Change(was, BigDecimal.ZERO));
        }
        if (is.signum() != 0) {
            changes.merge(of(noun, field, after), new Change(BigDecimal.ZERO, is), (_, _) -> new Change(was, is));
        }
        changes.values().removeIf(change -> change.difference().signum() == 0);
        return changes;
    }

    private static Amount of(NounModel noun, String field, EntityState entity) {
        var isMoney =
                noun.shape().field(field) instanceof Shape.FieldShape found && found.shape() instanceof Shape.Decimal;
        return new Amount(
                noun.name(),
                field,
                isMoney ? new AmountCurrency(noun, field).in(name -> Matching.at(entity.state(), name)) : null);
    }

    private static BigDecimal number(EntityState entity, String field) {
        var value = entity.exists() ? Matching.at(entity.state(), field) : null;
        return value != null && value.isNumber() ? value.decimalValue() : BigDecimal.ZERO;
    }

    String name() {
        return noun + "." + field;
    }
}

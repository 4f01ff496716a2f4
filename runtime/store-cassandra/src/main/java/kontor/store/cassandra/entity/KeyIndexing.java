package kontor.store.cassandra.entity;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.model.Shape;
import kontor.kernel.where.Filter;
import kontor.kernel.where.MailAddress;
import kontor.store.advice.Indexing;

/** What the indexes of {@link FieldKey}s can do: each finds the values or ranges of one field, in no order. */
public final class KeyIndexing implements Indexing {
    /** With more alternatives than this, all rows are read. */
    public static final int MAX_BRANCHES = 16;
    /** With more ids than this, all rows are read. */
    public static final int MAX_IDS = 1_000;

    @Override
    public boolean isSorted() {
        return false;
    }

    @Override
    public boolean serves(Shape shape, Filter.Compare compare) {
        var key = FieldKey.of(shape);
        var value = compare.value();
        return key != null
                && !compare.field().equals("updatedAt")
                && switch (compare.operator()) {
                    case EQ -> !value.isNull() && !(value instanceof MailAddress);
                    case IN ->
                        value.size() <= (compare.field().equals(NounTable.ID) ? MAX_IDS : MAX_BRANCHES)
                                && value.valueStream().noneMatch(JsonNode::isNull);
                    case GT, GTE, LT, LTE -> key.ordered();
                    case NE, NIN, EXISTS, STARTS_WITH, CONTAINS, MATCHES -> false;
                };
    }
}

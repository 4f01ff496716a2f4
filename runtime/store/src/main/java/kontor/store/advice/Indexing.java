package kontor.store.advice;

import kontor.kernel.model.Shape;
import kontor.kernel.where.Filter;

/** What a store's indexes can do. */
public interface Indexing {
    /** The indexes of the embedded store and PostgreSQL. */
    Indexing SORTED = new Indexing() {};

    /** Whether an index keeps rows in the order of one or more fields. */
    default boolean isSorted() {
        return true;
    }

    /** Whether an index can serve a comparison of a field of this shape. */
    default boolean serves(Shape shape, Filter.Compare compare) {
        return true;
    }
}

package kontor.sdk;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a noun an index over several fields. Name those that a query compares for equality first, and then the one that it sorts by or
 * limits to a range: {@code @IndexedBy({"tenant", "date"})} finds a tenant's latest rows without reading its older ones.
 *
 * <p>A list, a map, a record or a {@link Personal} field cannot be part of an index (KON-1177).
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(IndexedBy.Several.class)
public @interface IndexedBy {
    /** The current names of up to four fields other than {@code id}, which may include {@code createdAt} and {@code updatedAt}. */
    String[] value();

    /** Holds the annotations of a noun that has more than one. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    @interface Several {
        /** The noun's indexes. */
        IndexedBy[] value();
    }
}

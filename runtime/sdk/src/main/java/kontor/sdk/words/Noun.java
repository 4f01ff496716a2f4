package kontor.sdk.words;

import java.time.Instant;
import java.util.Arrays;

/**
 * The word for an entity: its name, its record class, the events that its writes cause, and the fields that every
 * entity has. The generated words of a vocabulary extend it with the record's own fields and verbs.
 */
public class Noun<E> {
    private final String name;
    private final Class<E> type;

    /** The entity was created; the payload is the entity. The write itself causes this event. */
    public final Event<E> created;
    /** The entity changed; the payload is the entity after the change. */
    public final Event<E> updated;
    /** The entity was deleted; the payload is its last state. */
    public final Event<E> deleted;
    /** The number of writes to the entity, starting with 1 for its creation. */
    public final NumberField<E, Long> version;
    /** The time at which the entity was created. */
    public final OrderedField<E, Instant> createdAt;
    /** The time of the entity's last write. */
    public final OrderedField<E, Instant> updatedAt;

    /** Creates a noun with its wire name and record class. */
    public Noun(String name, Class<E> type) {
        this.name = name;
        this.type = type;
        this.created = new Event<>(name + ".created", type);
        this.updated = new Event<>(name + ".updated", type);
        this.deleted = new Event<>(name + ".deleted", type);
        this.version = new NumberField<>(this, "version");
        this.createdAt = new OrderedField<>(this, "createdAt");
        this.updatedAt = new OrderedField<>(this, "updatedAt");
    }

    /**
     * Returns a record that has these values, and null in all other components: {@code $.Account.of(id, $.Account.status.to(TRIAL))}. It stores
     * nothing. A write refuses the record if it lacks a required component (KON-2422).
     */
    @SafeVarargs
    public final E of(String id, Change<E>... values) {
        return PartialRecord.of(this, id, Arrays.asList(values));
    }

    /** Returns the wire name. */
    public final String name() {
        return name;
    }

    /** Returns the entity's record class. */
    public final Class<E> type() {
        return type;
    }

    @Override
    public final String toString() {
        return "$." + name;
    }
}

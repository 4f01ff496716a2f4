package kontor.sdk;

import kontor.sdk.spi.Run;

/**
 * A reference to another entity. On the wire it is just the id; the component's type argument gives the noun.
 *
 * @param id the entity's id
 * @param type the entity's record class
 */
public record Ref<E>(String id, Class<E> type) {
    /** Returns a reference to the entity of {@code type} with this id. */
    public static <E> Ref<E> to(Class<E> type, String id) {
        return new Ref<>(id, type);
    }

    /** Loads the entity, as a recorded step. Like {@link Db#get}, it is refused if the entity does not exist. */
    public E get() {
        return Run.current().get(type, id);
    }
}

package kontor.sdk.spi;

import java.util.List;
import kontor.sdk.words.Change;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Where;
import org.jetbrains.annotations.ApiStatus;

/** Collects the conditions and changes of one transaction, as data. */
@ApiStatus.Internal
public interface TransactionWrites {
    <E> E get(Noun<E> noun, String id);

    <E> void require(Noun<E> noun, String id, Where<E> where);

    /** Returns the id of the entity. */
    <E> String create(Noun<E> noun, E entity);

    /** Returns the id of the entity. */
    <E> String put(Noun<E> noun, E entity);

    <E> void update(Noun<E> noun, String id, List<Change<E>> changes);

    <E> void upsert(Noun<E> noun, String id, List<Change<E>> changes);

    void delete(Noun<?> noun, String id);
}

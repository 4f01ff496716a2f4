package kontor.kernel.run.step;

import java.util.List;
import java.util.Objects;
import kontor.kernel.entity.CommittedEntity;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.Values;
import kontor.sdk.Db;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Noun;

/** The answer of a transaction, in the types of the running code. */
record CommittedEntities(Steps steps, List<CommittedEntity> entities) implements Db.Committed {
    @Override
    public <E> E get(Noun<E> noun, String id) {
        var entity = named(noun, id);
        if (entity.state().isNull()) {
            throw new KontorException(
                    Code.ENTITY_DELETED, noun.name() + " '" + id + "' was deleted by this transaction");
        }
        return Values.row(
                steps.entity(Objects.requireNonNull(steps.code().noun(noun.name())), entity.state()), noun.type());
    }

    @Override
    public long version(Noun<?> noun, String id) {
        return named(noun, id).version();
    }

    // The step may have been recorded under an earlier name of the noun.
    private CommittedEntity named(Noun<?> noun, String id) {
        var model = steps.code().noun(noun.name());
        return entities.stream()
                .filter(one ->
                        one.id().equals(id) && model != null && model.names().contains(one.noun()))
                .findFirst()
                .orElseThrow(() -> new KontorException(
                        Code.NOT_IN_TRANSACTION,
                        noun.name() + " '" + id
                                + "' was not part of this transaction; name it with tx.require(...), or read it"
                                + " with db.get(...)"));
    }
}

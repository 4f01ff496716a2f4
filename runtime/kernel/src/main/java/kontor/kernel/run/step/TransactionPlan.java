package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import kontor.kernel.Limits;
import kontor.kernel.entity.TransactionPart;
import kontor.kernel.entity.TransactionPart.Kind;
import kontor.kernel.message.Admission;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.where.Filters;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.TransactionWrites;
import kontor.sdk.words.Change;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Where;
import org.jspecify.annotations.Nullable;

/** The conditions and changes that the lambda of a transaction collects. It refuses those that no entity could accept. */
final class TransactionPlan implements TransactionWrites {
    private final EntitySteps entities;
    private final List<TransactionPart> parts = new ArrayList<>();
    private final Map<String, EntityParts> byEntity = new LinkedHashMap<>();
    private boolean isClosed;

    /** A mistake that the lambda may have caught. Committing the rest would be half a transaction. */
    private @Nullable RuntimeException mistake;

    TransactionPlan(EntitySteps entities) {
        this.entities = entities;
    }

    /** Ends the collecting. */
    void close() {
        isClosed = true;
    }

    /** Returns the request of the step. */
    JsonNode request() {
        if (mistake != null) {
            throw mistake;
        }
        return TransactionPart.json(parts);
    }

    Collection<EntityParts> entities() {
        return byEntity.values();
    }

    @Override
    public <E> void require(Noun<E> noun, String id, Where<E> where) {
        add(noun, model -> new TransactionPart(Kind.REQUIRE, model.name(), id, Filters.json(Filters.of(model, where))));
    }

    @Override
    public <E> String create(Noun<E> noun, E entity) {
        return add(noun, model -> whole(Kind.CREATE, model, entity));
    }

    @Override
    public <E> String put(Noun<E> noun, E entity) {
        return add(noun, model -> whole(Kind.UPSERT, model, entity));
    }

    private TransactionPart whole(Kind kind, NounModel noun, @Nullable Object entity) {
        var state = entities.state(noun, Json.of(entity));
        return new TransactionPart(kind, noun.name(), state.get("id").asText(), state);
    }

    @Override
    public <E> void update(Noun<E> noun, String id, List<Change<E>> changes) {
        add(noun, model -> new TransactionPart(Kind.UPDATE, model.name(), id, EntitySteps.json(changes)));
    }

    @Override
    public <E> void upsert(Noun<E> noun, String id, List<Change<E>> changes) {
        add(noun, model -> new TransactionPart(Kind.UPSERT, model.name(), id, EntitySteps.json(changes)));
    }

    @Override
    public void delete(Noun<?> noun, String id) {
        add(noun, model -> new TransactionPart(Kind.DELETE, model.name(), id, Json.of(null)));
    }

    /** Adds a part, and returns the id of its entity. */
    private String add(Noun<?> noun, Function<NounModel, TransactionPart> make) {
        if (isClosed) {
            throw new KontorException(
                    Code.TRANSACTION_CLOSED,
                    "tx was used for " + noun.name()
                            + " after the lambda of its db.atomically(...) had ended, and this had no effect;"
                            + " add all changes inside the lambda, or begin another transaction");
        }
        try {
            var model = entities.noun(noun.name());
            var part = make.apply(model);
            partsOf(model, part.id()).add(part);
            parts.add(part);
            return part.id();
        } catch (RuntimeException e) {
            mistake = e;
            throw e;
        }
    }

    private EntityParts partsOf(NounModel noun, String id) {
        Admission.checkId(id, "/id");
        var key = noun.name() + "/" + id;
        if (byEntity.size() == Limits.TRANSACTION && !byEntity.containsKey(key)) {
            throw new KontorException(
                    Code.TRANSACTION_TOO_LARGE,
                    "the transaction names more than " + Limits.TRANSACTION
                            + " entities, which is the limit; nothing was changed."
                            + " Split it into smaller transactions, or use each(...)");
        }
        return byEntity.computeIfAbsent(key, _ -> new EntityParts(noun, id));
    }
}

package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import kontor.kernel.Limits;
import kontor.kernel.entity.Decision;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.TransactionPart;
import kontor.kernel.entity.TransactionPart.Kind;
import kontor.kernel.message.Admission;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.Values;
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
    private final Steps steps;
    private final ReadValues reads;

    /** The stored states that the lambda has read; JSON null for an entity that does not exist. */
    private final Map<EntityKey, JsonNode> read = new LinkedHashMap<>();

    private boolean isClosed;

    /** A mistake that the lambda may have caught. Committing the rest would be half a transaction. */
    private @Nullable RuntimeException mistake;

    TransactionPlan(EntitySteps entities, Steps steps, ReadValues reads) {
        this.steps = steps;
        this.reads = reads;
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

    @Nullable
    EntityParts partsOf(EntityKey entity) {
        return byEntity.get(entity.target());
    }

    Set<EntityKey> read() {
        return read.keySet();
    }

    /** Returns what the run expects of one of its entities; null if it expects nothing. */
    EntityCommand.@Nullable Expect expectationOf(EntityParts one) {
        if (read.containsKey(one.key())) {
            return reads.whole(one.key(), one.changes());
        }
        return one.conditions().isEmpty()
                ? reads.of(one.key(), one.changes())
                : reads.of(one.key(), one.changes(), one.conditions());
    }

    /** The read is a step of its own, which precedes that of the transaction. */
    @Override
    public <E> E get(Noun<E> noun, String id) {
        var found = new ArrayList<E>();
        add(noun, model -> {
            found.add(Values.row(withChanges(partsOf(model, id)), noun.type()));
            return new TransactionPart(Kind.REQUIRE, model.name(), id, Json.object());
        });
        return found.getFirst();
    }

    private JsonNode withChanges(EntityParts one) {
        var stored = read.computeIfAbsent(one.key(), this::readStored);
        var state = stored instanceof ObjectNode row
                ? new EntityState(1, steps.now(), steps.now(), false, row, "")
                : EntityState.NONE;
        var commands = new ArrayList<>(one.changes().commands());
        commands.add(new EntityCommand.Require(Json.object()));
        var asked = new Entities.Asked(new StepKey(steps.runId(), 0, ""), null, steps.now());
        return switch (Entities.decide(one.noun(), one.id(), state, new EntityCommand.Sequence(commands), asked)) {
            case Decision.Happens happens -> Json.of(happens.after().state());
            case Decision.Unchanged same -> same.state();
            case Decision.Refused refused ->
                throw TransactionRefusals.thrown(
                        TransactionRefusals.by(one.noun(), one.id(), refused.code(), refused.detail()), List.of(one));
        };
    }

    private JsonNode readStored(EntityKey entity) {
        var found = steps.journal().whileCollecting(() -> entities.find(entity.noun(), entity.id()));
        var state = found.isNull() ? found : steps.entity(entity.noun(), found);
        reads.read(entity, state instanceof ObjectNode row ? row : null);
        return state;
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

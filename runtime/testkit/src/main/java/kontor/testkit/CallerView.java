package kontor.testkit;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.kernel.entity.Decision;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.policy.GrantedWrites;
import kontor.kernel.policy.Grants;
import kontor.kernel.where.Filter;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Change;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;

/**
 * The world of a {@link Rehearsal} as a {@link Caller} finds it, decided by the same code as on a node. Its questions change nothing. Access
 * to files is not covered.
 */
public final class CallerView {
    private static final int ALL = 1_000_000;
    private static final Set<String> DENIED = Code.ids(Code.DENIED_BY_POLICY, Code.NO_ENTITY);

    private final Playthrough playthrough;
    private final Grants grants;

    CallerView(Playthrough playthrough, Caller caller) {
        this.playthrough = playthrough;
        this.grants = caller.grantsIn(playthrough.model()).at(playthrough::now);
    }

    private NounModel model(Noun<?> noun) {
        return Objects.requireNonNull(
                playthrough.model().noun(noun.name()), () -> noun + " is not a noun of a loaded vocabulary");
    }

    /** Returns the ids of the rows that the caller reads, in order. */
    public List<String> ids(Noun<?> noun) {
        var filter = grants.scope(model(noun)).restrict(Filter.EVERY, Stream.empty());
        return Playthrough.join(playthrough.store().ids(noun.name(), filter, null, ALL));
    }

    /** Returns the names of the fields that the caller reads of a row; none if the row is foreign or missing. */
    public List<String> fields(Noun<?> noun, String id) {
        var entity = grants.scope(model(noun)).read(playthrough.store(), id);
        var state = entity.state();
        return entity.exists() && state != null
                ? state.propertyStream().map(Map.Entry::getKey).toList()
                : List.of();
    }

    /** Whether the caller may read earlier versions of a row. */
    public boolean mayReadHistory(Noun<?> noun, String id) {
        return grants.scope(model(noun)).past().read(playthrough.store(), id).state() != null;
    }

    /** Whether the caller's message would be accepted. Its rule may still refuse it. */
    public <P> boolean maySend(Verb<P> verb, P payload) {
        return isAllowed(() -> playthrough.admit(grants, verb.name(), payload));
    }

    /** Whether the caller may create this entity. */
    public <E> boolean mayCreate(Noun<E> noun, E entity) {
        var state = Json.of(entity);
        var id = state.path("id").asText("");
        return mayWrite(
                noun,
                () -> id.isEmpty() ? grants.claimedId(noun.name()).orElse(id) : id,
                writes -> writes.create(state, asked()));
    }

    /** Whether the caller may make these changes. */
    @SafeVarargs
    public final <E> boolean mayUpdate(Noun<E> noun, String id, Change<E>... changes) {
        for (var change : changes) {
            if (grants.scope(model(noun)).noun().field(change.field()) == null) {
                return false;
            }
        }
        return mayWrite(noun, () -> id, writes -> writes.update(ClientWrites.patch(List.of(changes)), asked()));
    }

    /** Whether the caller may delete this entity. */
    public boolean mayDelete(Noun<?> noun, String id) {
        return mayWrite(noun, () -> id, writes -> writes.delete(asked()));
    }

    private HttpWrite.Asked asked() {
        return new HttpWrite.Asked("question", playthrough.now(), null, null);
    }

    private boolean mayWrite(Noun<?> word, Supplier<String> target, Function<GrantedWrites, Message> build) {
        var noun = model(word);
        return isAllowed(() -> {
            var id = target.get();
            var writes =
                    new GrantedWrites(playthrough.model(), grants, playthrough.store(), noun, id, HttpWrite.SOURCE);
            var entity = Playthrough.join(playthrough.store().entity(noun.name(), id))
                    .orElse(EntityState.NONE);
            var step = new Entities.Asked(new StepKey("question", 0, ""), null, playthrough.now());
            if (Entities.decide(
                            noun,
                            id,
                            entity,
                            HttpWrite.command(build.apply(writes).data()),
                            step)
                    instanceof Decision.Refused refused) {
                throw writes.shown(new Refusal(refused.code(), refused.detail(), refused.problems()));
            }
        });
    }

    // Any other refusal is a mistake in the test, which must not pass for a denial.
    private static boolean isAllowed(Runnable attempt) {
        try {
            attempt.run();
            return true;
        } catch (KontorException e) {
            if (DENIED.contains(e.code())) {
                return false;
            }
            throw e;
        }
    }
}

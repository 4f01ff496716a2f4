package kontor.ingress.routes.entities;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.Limits;
import kontor.kernel.entity.Decision;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Cause;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.TransactionLink;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.model.NounModel;
import kontor.sdk.builtin.VocabularyIndex;
import kontor.testkit.memory.MemoryStore;
import org.junit.jupiter.api.Test;

class TransactionRingTest {
    private static final Model MODEL = ModelBuilder.build(List.of(new VocabularyIndex()), List.of(), _ -> "");
    private static final NounModel INVOICE = Objects.requireNonNull(MODEL.noun("Invoice"));

    private final MemoryStore store = new MemoryStore(MODEL, 1);
    private final long epoch = await(store.own(0));

    private void created(String id, String run, String next) {
        created(id, run, new EntityVersion("Invoice", next, 1));
    }

    private void created(String id, String run, EntityVersion next) {
        var state = (ObjectNode) Json.parse("""
                {"id":"%s","account":"a","amount":10.00,"items":[],"status":"open","period":null}""".formatted(id));
        var cause = Cause.ofStep(run, 4).partOf(new TransactionLink(next, Map.of()));
        var asked = new Entities.Asked(new StepKey(run, 4, "h"), cause, Instant.EPOCH);
        var write = (Decision.Happens)
                Entities.decide(INVOICE, id, EntityState.NONE, new EntityCommand.Create(state), asked);
        await(store.write(
                new Stored("Invoice", id, 0, epoch, write.event(), EntityState.NONE, write.after(), List.of())));
    }

    private TransactionRing ringOf(String id) {
        return TransactionRing.through(MODEL, store, INVOICE, id, 1).orElseThrow();
    }

    private void breaksOffAfter(String... ids) {
        var ring = ringOf(ids[0]);
        assertThat(ring.members()).map(TransactionRing.Member::id).containsExactly(ids);
        assertThat(ring.isClosed()).isFalse();
    }

    @Test
    void aRingIsOpenUntilItsLastChangeIsWritten() {
        created("a", "r", "b");
        created("b", "r", "c");
        breaksOffAfter("a", "b");

        created("c", "r", "a");

        assertThat(ringOf("b").members()).map(TransactionRing.Member::id).containsExactly("b", "c", "a");
        assertThat(ringOf("b").isClosed()).isTrue();
        assertThat(ringOf("b").id()).isEqualTo("r.4");
    }

    @Test
    void aLinkToTheEventOfAnotherTransactionIsNotFollowed() {
        created("a", "r", "b");
        created("b", "other", "a");
        breaksOffAfter("a");
    }

    @Test
    void aLinkToANounThatIsGoneIsNotFollowed() {
        created("a", "r", new EntityVersion("Voucher", "b", 1));
        breaksOffAfter("a");
    }

    @Test
    void aLoopThatMissesTheFirstEventEnds() {
        created("a", "r", "b");
        created("b", "r", "c");
        created("c", "r", "b");
        breaksOffAfter("a", "b", "c");
    }

    @Test
    void theLargestTransactionIsFollowedToItsEndAndNoFurther() {
        for (int i = 0; i < Limits.TRANSACTION; i++) {
            created("i" + i, "r", "i" + (i + 1) % Limits.TRANSACTION);
        }
        created("extra", "r", "i0");

        assertThat(ringOf("i0").isClosed()).isTrue();
        assertThat(ringOf("extra").members()).hasSize(Limits.TRANSACTION);
        assertThat(ringOf("extra").isClosed()).isFalse();
    }
}

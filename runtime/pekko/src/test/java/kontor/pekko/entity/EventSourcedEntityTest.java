package kontor.pekko.entity;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.NounModel;
import kontor.kernel.shard.Effect;
import kontor.pekko.FaultyNode;
import kontor.pekko.Pantry;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.persistence.typed.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Recovery;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class EventSourcedEntityTest {
    /** Has the entities' event handler and journal, but ignores their rows. */
    private static final class FromEvents extends EventSourcedEntity<CompletableFuture<EntityState>> {
        FromEvents(NounModel noun, String id) {
            super(noun, id);
        }

        @Override
        public Recovery recovery() {
            return Recovery.withSnapshotSelectionCriteria(SnapshotSelectionCriteria.none());
        }

        @Override
        public EntityState emptyState() {
            return EntityState.NONE;
        }

        @Override
        public CommandHandler<CompletableFuture<EntityState>, EntityEvent, EntityState> commandHandler() {
            return (state, answer) -> {
                answer.complete(state);
                return Effect().stop();
            };
        }
    }

    @Test
    void recoveryFromEventsAloneGivesTheRow(@TempDir Path folder) throws Exception {
        try (var node = FaultyNode.open(folder)) {
            for (var verb : new String[] {"counted", "stuffed", "labelled", "poured", "counted"}) {
                node.ran(Pantry.message(verb, "jar", 6));
            }
            var noun = Objects.requireNonNull(node.models.get().noun("Jar"));
            var recovered = new CompletableFuture<EntityState>();

            node.system()
                    .systemActorOf(new FromEvents(noun, "jar"), "from-events", Props.empty())
                    .tell(recovered);

            assertThat(recovered.get(FaultyNode.TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .isEqualTo(node.jar("jar"))
                    .returns(5L, EntityState::version);
        }
    }
}

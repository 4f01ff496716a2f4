package kontor.kernel.entity;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.entity.EntityEvent.Kind;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shapes;
import kontor.sdk.Default;
import kontor.sdk.Was;
import kontor.sdk.words.Noun;
import kontor.seeds.Seeded;
import kontor.seeds.Seeds;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PastStateTest {
    public record Shelf(
            String id,
            long stock,
            @Was("cost") @Nullable Long price,
            @Default("7") long width,
            @Default("3") @Nullable Long depth) {}

    private static final NounModel SHELF =
            new NounModel("Shelf", new Noun<>("Shelf", Shelf.class), Shapes.struct(Shelf.class), false, "");

    /** A history that several releases have written. Each field changes much more rarely than the one before. */
    private static final class Drawn implements HistorySource {
        final List<EntityEvent> events = new ArrayList<>();
        final TreeMap<Long, HistoryCheckpoint> checkpoints = new TreeMap<>();
        int mostPerPage = Integer.MAX_VALUE;
        int read;

        Drawn(Random random, int length) {
            var reached = HistoryCheckpoint.START;
            var kind = Kind.DELETED;
            var time = Instant.EPOCH;
            for (long version = 1; version <= length; version++) {
                kind = kind == Kind.DELETED
                        ? Kind.CREATED
                        : random.nextInt(length / 2) == 0 ? Kind.DELETED : Kind.UPDATED;
                var change = kind == Kind.CREATED ? Json.object().put("id", "s") : Json.object();
                int rarity = 1;
                for (var field : List.of("stock", "removed", "cost", "price", "width", "depth")) {
                    if (kind != Kind.DELETED && random.nextInt(kind == Kind.CREATED ? 2 : rarity) == 0) {
                        change.set(field, Json.of(random.nextInt(4) == 0 ? null : Long.valueOf(version)));
                    }
                    rarity *= 4;
                }
                time = time.plusNanos(random.nextInt(3));
                events.add(new EntityEvent(
                        version, time, kind, change, null, new StepKey("r", 0, ""), "h" + random.nextLong()));
                reached = reached.after(events.getLast());
                if (version % HistoryCheckpoint.INTERVAL == 0) {
                    checkpoints.put(version, reached);
                }
            }
        }

        @Override
        public CompletionStage<List<EntityEvent>> history(String noun, String id, long after, int limit) {
            var page = events.stream()
                    .skip(after)
                    .limit(Math.min(limit, mostPerPage))
                    .toList();
            read += page.size();
            return CompletableFuture.completedStage(page);
        }

        @Override
        public CompletionStage<HistoryCheckpoint> checkpoint(NounModel noun, String id, long version) {
            read++;
            var found = checkpoints.floorEntry(version);
            return CompletableFuture.completedStage(found == null ? HistoryCheckpoint.START : found.getValue());
        }
    }

    @Test
    @Seeded
    void aPastStateIsThePlainFoldAlsoIfCheckpointsAreMissingOrOfAnotherHistory() {
        Seeds.first(20).forEach(seed -> {
            var random = new Random(seed);
            var history = new Drawn(random, random.nextInt(50, 900));
            history.mostPerPage = random.nextInt(20, 200);
            history.checkpoints.keySet().removeIf(_ -> random.nextInt(5) == 0);
            new Drawn(random, 1_000)
                    .checkpoints.values().stream()
                            .filter(_ -> random.nextInt(8) == 0)
                            .forEach(foreign -> history.checkpoints.put(foreign.version(), foreign));
            var past = new PastState(history, SHELF, "s");

            var state = EntityState.NONE;
            for (var event : history.events) {
                if (!Objects.equals(event.time(), state.updatedAt())) {
                    assertThat(await(past.at(event.time().minusNanos(1)))).isEqualTo(state);
                }
                assertThat(await(past.at(state.version()))).isEqualTo(state);
                state = Entities.evolve(SHELF, state, event);
            }
            assertThat(await(past.at(Long.MAX_VALUE))).isEqualTo(state);
            assertThat(await(past.at(Instant.MAX))).isEqualTo(state);
        });
    }

    @Test
    @Seeded
    void anyOfAHundredThousandVersionsTakesLittleMoreThanOneIntervalOfReads() {
        Seeds.first(1).forEach(seed -> {
            var history = new Drawn(new Random(seed), 100_000);
            var past = new PastState(history, SHELF, "s");
            for (int version = 100_000; version > 0; version -= 999) {
                history.read = 0;
                assertThat(await(past.at(version)).version()).isEqualTo(version);
                assertThat(history.read).isLessThan(110);

                history.read = 0;
                var time = history.events.get(version - 1).time();
                assertThat(await(past.at(time)).updatedAt()).isEqualTo(time);
                assertThat(history.read).isLessThan(120);
            }
        });
    }
}

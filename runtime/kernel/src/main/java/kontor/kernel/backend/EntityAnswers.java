package kontor.kernel.backend;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store.Scored;
import kontor.kernel.port.Vectors;
import kontor.kernel.where.Filter;
import org.jspecify.annotations.Nullable;

/** The requests about entities that need more than one call of {@link EntityRows}, or a rule that all backends share. */
final class EntityAnswers {
    private EntityAnswers() {}

    static CompletionStage<Optional<EntityEvent>> applied(
            EntityRows rows, String noun, String id, StepKey key, Instant since) {
        return rows.eventOfStep(noun, id, key, since)
                .thenApply(
                        found -> found.filter(event -> !event.time().isBefore(since) && Tombstone.of(event) == null));
    }

    static CompletionStage<Void> embed(EntityRows rows, String noun, String id, long version, float[] vector) {
        Vectors.check(vector);
        return rows.embed(noun, id, version, Vectors.says(vector) ? vector.clone() : new float[0]);
    }

    static CompletionStage<List<Scored>> nearest(
            EntityRows rows, String noun, float[] vector, Filter where, int limit) {
        rows.nouns().get(noun);
        Vectors.check(vector);
        return Vectors.says(vector) && limit > 0
                ? rows.nearest(noun, vector, where, limit)
                : CompletableFuture.completedStage(List.of());
    }

    static <T> CompletionStage<List<T>> entities(
            EntityRows rows,
            String afterNoun,
            @Nullable String afterId,
            int limit,
            BiFunction<String, String, T> entity) {
        var found = new ArrayList<T>();
        var nouns = rows.nouns().models().stream()
                .map(NounModel::name)
                .filter(noun -> noun.compareTo(afterNoun) >= 0)
                .toList();
        return Parallel.each(
                        nouns,
                        1,
                        noun -> found.size() >= limit
                                ? CompletableFuture.allOf()
                                : rows.allIds(noun, noun.equals(afterNoun) ? afterId : null, limit - found.size())
                                        .thenAccept(ids -> ids.forEach(id -> found.add(entity.apply(noun, id)))))
                .thenApply(_ -> found);
    }
}

package kontor.ingress.routes.live;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.policy.RowScope;
import kontor.kernel.where.ChangeTopics;
import kontor.kernel.where.Filter;

/**
 * The identity of a read, and the writes that may change its result.
 *
 * @param key equal for reads that have the same result, whoever asks
 * @param topics its {@link ChangeTopics}
 * @param nouns the first names of its nouns
 * @param isOneEntity whether it reads a single entity, and so cannot see a part of a transaction
 * @param dependsOnTime whether its result can change without a write
 */
public record LiveRead(
        List<Object> key, Set<Integer> topics, Set<String> nouns, boolean isOneEntity, boolean dependsOnTime) {
    /** More referenced rows than these are watched together, which takes less memory. */
    private static final int MAX_WATCHED = 1_000;

    LiveRead(List<Object> key, Set<Integer> topics) {
        this(key, topics, Set.of(), true, false);
    }

    /** Describes a list, a count or sums; {@code options} are whatever else its result depends on. */
    public static LiveRead ofRows(RowScope scope, Filter where, Object options) {
        return of(scope, List.of(where, options), topicsOf(scope, where), false);
    }

    public static LiveRead ofEntity(RowScope scope, String id, Object options) {
        return of(scope, List.of(id, options), topicsOf(scope, Set.of(id)), true);
    }

    private static LiveRead of(RowScope scope, Object asked, Set<Integer> topics, boolean isOneEntity) {
        return new LiveRead(
                List.of(scope.stored().name(), scope.signature(), asked),
                topics,
                Set.of(scope.stored().firstName()),
                isOneEntity,
                scope.dependsOnTime());
    }

    /** Describes a read that also follows a reference. Only callers who see the same behind it may share its result. */
    public LiveRead and(String reference, RowScope target) {
        return new LiveRead(
                List.of(key, reference, target.signature()),
                topics,
                Stream.concat(nouns.stream(), Stream.of(target.stored().firstName()))
                        .collect(Collectors.toSet()),
                false,
                dependsOnTime || target.dependsOnTime());
    }

    LiveRead within(Object release) {
        return new LiveRead(List.of(release, key), topics, nouns, isOneEntity, dependsOnTime);
    }

    private static Set<Integer> topicsOf(RowScope scope, Filter where) {
        return ChangeTopics.ofQuery(scope.stored(), scope.restrict(where, Stream.empty()));
    }

    public static Set<Integer> topicsOf(RowScope scope, Set<String> ids) {
        return ids.size() > MAX_WATCHED
                ? topicsOf(scope, Filter.EVERY)
                : ids.stream().map(id -> ChangeTopics.ofId(scope.stored(), id)).collect(Collectors.toSet());
    }
}

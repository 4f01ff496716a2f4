package kontor.kernel.backend;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Scored;
import kontor.kernel.port.Vectors;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Matching;
import kontor.kernel.where.RowOrder;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Condition.Operator;
import org.jspecify.annotations.Nullable;

/** The port of entities for a backend without an index of vectors: its searches read every row. */
public interface VectorScan extends ValueScan {
    /** Passes each matching row to a consumer, in the order of ids, with its vector or null. */
    CompletionStage<Void> scanVectors(String noun, Filter where, BiConsumer<EntityRow, float @Nullable []> rows);

    /** Slow on a large store: each count and aggregate reads whole rows with their vectors. */
    @Override
    default CompletionStage<Void> scan(String noun, Filter where, List<String> paths, Consumer<List<JsonNode>> values) {
        return scanVectors(
                noun,
                where,
                (row, _) -> values.accept(paths.stream()
                        .map(path -> Matching.value(row.entity(), row.id(), path))
                        .toList()));
    }

    @Override
    default CompletionStage<List<Scored>> nearest(String noun, float[] vector, Filter where, int limit) {
        var order = Comparator.comparingDouble(Scored::score)
                .reversed()
                .thenComparing(scored -> scored.row().id(), RowOrder::compareIds);
        var nearest = new TreeSet<>(order);
        return scanVectors(noun, where, (row, stored) -> {
                    if (stored != null && stored.length == vector.length) {
                        nearest.add(new Scored(row, Vectors.cosine(stored, vector)));
                    }
                    if (nearest.size() > limit) {
                        nearest.removeLast();
                    }
                })
                .thenCompose(_ -> nearest.isEmpty() ? refuseOtherModel(noun, vector.length) : CompletableFuture.allOf())
                .thenApply(_ -> List.copyOf(nearest));
    }

    private CompletionStage<Void> refuseOtherModel(String noun, int length) {
        var lengths = new HashSet<Integer>();
        return scanVectors(noun, Filter.EVERY, (_, stored) -> {
                    if (stored != null && stored.length > 0) {
                        lengths.add(stored.length);
                    }
                })
                .thenRun(() -> {
                    if (!lengths.isEmpty() && !lengths.contains(length)) {
                        throw new KontorException(
                                Code.OTHER_EMBEDDING_MODEL,
                                "no " + noun + " has a vector of " + length
                                        + " numbers; another model made those that there are");
                    }
                });
    }

    @Override
    default CompletionStage<List<String>> notEmbedded(String noun, int length, @Nullable String after, int limit) {
        var ids = new ArrayList<String>();
        var rest = after == null ? Filter.EVERY : new Filter.Compare("id", Operator.GT, Json.of(after));
        return scanVectors(noun, rest, (row, stored) -> {
                    if (ids.size() < limit && (stored == null || (stored.length > 0 && stored.length != length))) {
                        ids.add(row.id());
                    }
                })
                .thenApply(_ -> ids);
    }
}

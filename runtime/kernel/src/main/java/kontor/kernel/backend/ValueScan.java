package kontor.kernel.backend;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import kontor.kernel.where.Breakdown;
import kontor.kernel.where.Breakdown.Subtotal;
import kontor.kernel.where.Filter;

/** Counts and adds in the node, for a backend that can only read the needed values of each row. */
public interface ValueScan extends EntityRows {
    /** Passes the values at these paths of each matching row to a consumer, one row at a time and in any order. */
    CompletionStage<Void> scan(String noun, Filter where, List<String> paths, Consumer<List<JsonNode>> values);

    @Override
    default CompletionStage<Long> count(String noun, Filter where) {
        var count = new AtomicLong();
        return scan(noun, where, List.of(), _ -> count.incrementAndGet()).thenApply(_ -> count.get());
    }

    @Override
    default CompletionStage<Void> subtotals(String noun, Filter where, Breakdown what, Consumer<Subtotal> parts) {
        var paths = what.fields();
        if (paths.isEmpty()) {
            return count(noun, where).thenAccept(rows -> {
                if (rows > 0) {
                    parts.accept(new Subtotal(List.of(), rows, List.of()));
                }
            });
        }
        return scan(noun, where, paths, values -> parts.accept(what.of(path -> values.get(paths.indexOf(path)))));
    }
}

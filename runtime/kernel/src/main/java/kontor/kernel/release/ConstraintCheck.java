package kontor.kernel.release;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Constraints;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.model.Translation;
import org.jspecify.annotations.Nullable;

/** Finds the rows of a noun that break the {@link Constraints} which a release adds or changes. */
final class ConstraintCheck {

    private final NounModel noun;
    private final List<FieldShape> fields;
    private final Map<Breach, RowTally> counts = new LinkedHashMap<>();

    private boolean hasUniqueValues;
    private boolean hasDuplicates;

    private record Breach(String path, String annotation) {}

    /** Reads the rows if a constraint has changed. All count as new after a release that has not recorded its own. */
    ConstraintCheck(NounModel noun, @Nullable Manifest before, Supplier<Stream<JsonNode>> stored) {
        this.noun = noun;
        this.fields = noun.fields().stream()
                .filter(field -> !Constraints.signature(field).isEmpty()
                        && (before == null || !before.hasConstraintsOf(noun, field)))
                .toList();
        if (!fields.isEmpty()) {
            scan(() -> stored.get().map(row -> Translation.value(noun.shape(), row)));
        }
    }

    // The first pass keeps only eight bytes of each value, so that the values of a large table need not fit in memory.
    private void scan(Supplier<Stream<JsonNode>> rows) {
        var all = LongStream.builder();
        rows.get().forEach(row -> {
            var breaches = new LinkedHashSet<Breach>();
            fields.forEach(field -> Constraints.check(
                    field,
                    row.path(field.name()),
                    field.name(),
                    (path, annotation) -> breaches.add(new Breach(path, annotation))));
            breaches.forEach(breach -> add(breach, row));
            uniqueValues(row).forEach(value -> all.add(digest(value)));
        });
        var sorted = all.build().sorted().toArray();
        var repeated = IntStream.range(1, sorted.length)
                .filter(i -> sorted[i] == sorted[i - 1])
                .mapToObj(i -> sorted[i])
                .collect(Collectors.toSet());
        hasUniqueValues = sorted.length > 0;
        hasDuplicates = !repeated.isEmpty();
        if (hasDuplicates) {
            rows.get()
                    .forEach(row -> uniqueValues(row)
                            .filter(value -> repeated.contains(digest(value)))
                            .forEach(value -> add(new Breach(value.field(), "@Unique"), row)));
        }
    }

    private Stream<UniqueValues.Value> uniqueValues(JsonNode row) {
        // A value of another type is reported as unreadable.
        var readable = Json.object();
        fields.stream()
                .filter(field -> field.unique()
                        && row.hasNonNull(field.name())
                        && Fit.typed(row.get(field.name()), field.shape(), "").fits())
                .forEach(field -> readable.set(field.name(), row.get(field.name())));
        return UniqueValues.held(noun, new EntityState(1, null, null, false, readable, "")).stream();
    }

    private static long digest(UniqueValues.Value value) {
        return ByteBuffer.wrap(Ids.digest(value.field(), value.text())).getLong();
    }

    private void add(Breach breach, JsonNode row) {
        counts.computeIfAbsent(breach, _ -> new RowTally()).add(row, "");
    }

    /** Returns the problems, which name ids and no values. They do not keep a node from starting. */
    List<ChangeReport.Data> problems() {
        return counts.entrySet().stream()
                .map(one -> new ChangeReport.Data(
                        noun.name(),
                        one.getKey().path(),
                        "violates " + one.getKey().annotation() + "; correct "
                                + one.getValue().names(),
                        one.getValue().count(),
                        false))
                .toList();
    }

    /** Whether only a rebuild gives each value of a new unique field its owner. */
    boolean needsRebuild(Inventory store) {
        return hasDuplicates || (hasUniqueValues && !store.claimsExistingValues());
    }
}

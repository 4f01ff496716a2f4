package kontor.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import kontor.sdk.words.Noun;

/** An entity with those that its {@linkplain Reference references} lead to. */
public final class Expanded<E> {
    private final E state;
    private final JsonNode referenced;

    Expanded(JsonNode row, Noun<E> noun) {
        this.state = RowStates.of(row, noun.type());
        this.referenced = row.path("expanded");
    }

    /** Returns the business's record. */
    public E state() {
        return state;
    }

    /** Returns the entity behind a single reference, unless it is missing or the caller may not read it. */
    public <R> Optional<Expanded<R>> one(Reference<E, R> reference) {
        if (referenced.path(reference.field()).isArray()) {
            throw new IllegalArgumentException(
                    "'" + reference.field() + "' holds several references; call all instead");
        }
        return all(reference).stream().findFirst();
    }

    /** Returns the entities behind a list of references, in its order and without those that are missing or hidden. */
    public <R> List<Expanded<R>> all(Reference<E, R> reference) {
        if (!referenced.has(reference.field())) {
            throw new IllegalArgumentException(
                    "'" + reference.field() + "' was not expanded; pass its reference to the read");
        }
        return rows(referenced.get(reference.field()))
                .map(row -> new Expanded<>(row, reference.target()))
                .toList();
    }

    @Override
    public String toString() {
        return state + " with " + referenced;
    }

    private static Stream<JsonNode> rows(JsonNode value) {
        return value.isObject()
                ? Stream.of(value)
                : StreamSupport.stream(value.spliterator(), false).flatMap(Expanded::rows);
    }
}

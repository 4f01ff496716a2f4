package kontor.kernel.release;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import kontor.kernel.model.Erased;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.personal.Persons;
import org.jspecify.annotations.Nullable;

/** Tells which fields of an inventory's rows belong to erased persons, also if they have never had a value. */
final class ErasedFields {
    private final Model model;
    private final Inventory store;

    /** Erased persons, and references to the entities that belong to them. Read when a row first names another person than itself. */
    private @Nullable Set<String> erased;

    ErasedFields(Model model, Inventory store) {
        this.model = model;
        this.store = store;
    }

    boolean isErased(NounModel noun, JsonNode row, String field) {
        var layout = model.personal().ofNoun(noun.name());
        var person = layout == null ? null : layout.personOf(field, row);
        return person != null
                && (markedIn(noun, row).anyMatch(person::equals)
                        || (!person.equals(self(noun, row)) && all().contains(person)));
    }

    private static String self(NounModel noun, JsonNode row) {
        return Persons.of(noun, row.path("id").asText());
    }

    private Stream<String> markedIn(NounModel noun, JsonNode row) {
        var layout = Objects.requireNonNull(model.personal().ofNoun(noun.name()));
        return row.path(Erased.FIELDS)
                .valueStream()
                .map(JsonNode::asText)
                .flatMap(field -> Stream.concat(
                        Stream.ofNullable(field.equals("id") ? self(noun, row) : layout.personOf(field, row)),
                        Stream.of(Persons.reference(noun, row.path("id").asText()))));
    }

    private Set<String> all() {
        if (erased == null) {
            var found = new HashSet<String>();
            for (var table : store.nouns()) {
                var noun = model.noun(table);
                if (noun != null
                        && !noun.shape().isBuiltIn()
                        && model.personal().ofNoun(noun.name()) != null) {
                    store.rows(table).flatMap(row -> markedIn(noun, row)).forEach(found::add);
                }
            }
            erased = found;
        }
        return erased;
    }
}

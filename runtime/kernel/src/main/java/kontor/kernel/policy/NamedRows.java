package kontor.kernel.policy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.port.Queries;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Checks that a message or a write names only rows that its caller may read. A foreign row is refused like one that does not exist. */
record NamedRows(Model model, Grants grants, Queries store) {
    /** Refuses (KON-2404) an id outside a scope. */
    void require(RowScope scope, String id, String pointer) {
        if (!scope.read(store, id).exists()) {
            throw missing(scope.noun(), id, pointer);
        }
    }

    static KontorException missing(NounModel noun, String id, String pointer) {
        return Refusal.at(Code.NO_ENTITY, pointer, "there is no " + noun.name() + " '" + id + "'");
    }

    /**
     * Checks the references in some values of a record. The values of the caller's own claims need no check, and neither do those that
     * the record already {@code holds}.
     */
    void requireReferences(Grant grant, Shape.Struct record, JsonNode values, JsonNode holds, String pointer) {
        var known = new HashSet<List<Object>>();
        References.in(record, holds).forEach(held -> known.add(List.of(held.target(), held.id())));
        for (var reference : References.in(record, values)) {
            var noun = model.noun(reference.target());
            if (noun != null
                    && !isClaimed(grant, reference)
                    && known.add(List.of(reference.target(), reference.id()))) {
                var scope = grants.scope(noun);
                if (!scope.isWhole()) {
                    require(scope, reference.id(), pointer + reference.pointer());
                }
            }
        }
    }

    private boolean isClaimed(Grant grant, References.Reference reference) {
        return grant.claimed().stream()
                .anyMatch(field -> (reference.pointer() + "/").startsWith(field.pointer() + "/")
                        && field.values(grants.claims()).contains(Json.of(reference.id())));
    }
}

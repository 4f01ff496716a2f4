package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityCommand.FieldChange;
import kontor.kernel.entity.TransactionPart;
import kontor.kernel.entity.TransactionPart.Kind;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.NounModel;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Change;
import org.jspecify.annotations.Nullable;

/** The parts of a transaction for one entity, in their order. It refuses a part that would discard or undo an earlier one. */
final class EntityParts {
    private final NounModel noun;
    private final String id;
    private final List<TransactionPart> parts = new ArrayList<>();

    // A payout may have thousands of parts for the bank's wallet, so a new part is not compared with each of them.
    private final Map<String, FieldChange> lastChanges = new HashMap<>();
    private @Nullable Kind lastWrite;

    EntityParts(NounModel noun, String id) {
        this.noun = noun;
        this.id = id;
    }

    NounModel noun() {
        return noun;
    }

    String id() {
        return id;
    }

    EntityKey key() {
        return new EntityKey(noun, id);
    }

    /** Returns its changes as one command, without its conditions. */
    EntityCommand.Sequence changes() {
        return new EntityCommand.Sequence(parts.stream()
                .filter(part -> part.kind() != Kind.REQUIRE)
                .map(TransactionPart::command)
                .toList());
    }

    /** Returns the author's conditions. */
    List<JsonNode> conditions() {
        return parts.stream()
                .filter(part -> part.kind() == Kind.REQUIRE && !part.value().isEmpty())
                .map(TransactionPart::value)
                .toList();
    }

    List<TransactionPart> parts() {
        return parts;
    }

    void add(TransactionPart part) {
        boolean writes = part.kind() != Kind.REQUIRE;
        boolean changesFields = writes && part.value().isArray();
        if (lastWrite == Kind.DELETE || (lastWrite != null && writes && !changesFields)) {
            throw contradiction("tx." + part.kind().word() + " follows tx." + lastWrite.word());
        }
        if (changesFields) {
            var changes = FieldChange.in(part.value());
            changes.forEach(this::requireBuildsOnLast);
            changes.forEach(change -> lastChanges.put(change.field(), change));
        }
        if (writes) {
            lastWrite = part.kind();
        }
        parts.add(part);
    }

    private void requireBuildsOnLast(FieldChange change) {
        var last = lastChanges.get(change.field());
        if (last != null
                && isAbsolute(change)
                && !(isAbsolute(last) && Equivalence.test(change.value(), last.value()))) {
            throw contradiction("its field '" + change.field() + "' is changed, and then set to another value");
        }
    }

    private static boolean isAbsolute(FieldChange change) {
        return change.kind() == Change.Kind.SET || change.kind() == Change.Kind.CLEAR;
    }

    private KontorException contradiction(String reason) {
        return new KontorException(
                Code.CONTRADICTORY_CHANGES,
                "the transaction has contradictory changes of " + noun.name() + " '" + id + "': " + reason
                        + "; nothing was changed. Remove one of them, or check whether the id occurs twice by mistake");
    }
}

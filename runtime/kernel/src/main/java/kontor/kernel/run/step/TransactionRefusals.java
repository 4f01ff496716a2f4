package kontor.kernel.run.step;

import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.NounModel;
import kontor.sdk.Db;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The recorded refusals of transactions. Their text begins with the entity, so a replay finds it among those that the transaction names. */
final class TransactionRefusals {
    private static final String LEAD = "the transaction changed nothing: ";
    private static final String MISSING = "there is no ";
    private static final Map<String, Db.Reason> REASONS = Map.of(
            Code.CONDITION_NOT_MET.id(),
            Db.Reason.CONDITION_NOT_MET,
            Code.VALUE_MISFIT.id(),
            Db.Reason.CONSTRAINT_VIOLATED,
            Code.NO_ENTITY_IN_TRANSACTION.id(),
            Db.Reason.MISSING,
            Code.ENTITY_DELETED.id(),
            Db.Reason.DELETED,
            Code.ENTITY_PURGED.id(),
            Db.Reason.DELETED,
            Code.ENTITY_EXISTS.id(),
            Db.Reason.ID_TAKEN,
            Code.VALUE_TAKEN.id(),
            Db.Reason.VALUE_TAKEN);

    private TransactionRefusals() {}

    private static String name(String noun, String id) {
        return noun + " '" + id + "'";
    }

    /** A single write to a missing entity is retried, because it may still be created. The refusal of a transaction is final. */
    static Outcome.Refused by(NounModel noun, String id, String code, String detail) {
        var name = name(noun.name(), id);
        if (Code.NO_ENTITY.is(code)) {
            return new Outcome.Refused(
                    Code.NO_ENTITY_IN_TRANSACTION, LEAD + MISSING + name + "; check the id, or use tx.upsert");
        }
        return new Outcome.Refused(code, LEAD + (detail.startsWith(name) ? "" : name + ": ") + detail);
    }

    /** Returns the exception that the author's code sees. An id may contain quotes, so the longest one that fits is meant. */
    static KontorException thrown(Outcome.Refused refusal, Collection<EntityParts> entities) {
        var lead = LEAD + (Code.NO_ENTITY_IN_TRANSACTION.is(refusal.code()) ? MISSING : "");
        return entities.stream()
                .filter(one -> one.noun().names().stream()
                        .anyMatch(noun -> refusal.detail().startsWith(lead + name(noun, one.id()))))
                .max(Comparator.comparingInt(one -> one.id().length()))
                .<KontorException>map(one -> new Db.TransactionRefusedException(
                        refusal.code(),
                        refusal.detail(),
                        one.noun().name(),
                        one.id(),
                        REASONS.getOrDefault(refusal.code(), Db.Reason.OTHER)))
                .orElseGet(refusal::thrown);
    }
}

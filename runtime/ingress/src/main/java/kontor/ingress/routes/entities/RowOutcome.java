package kontor.ingress.routes.entities;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Problem;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** The outcome of one row of an import. */
@Schema(required = true)
record RowOutcome(
        @Nullable String id,
        Kind outcome,
        @Omitted @Nullable Long version,
        @Omitted @Nullable String code,
        @Omitted @Nullable String detail,
        @Omitted @Nullable List<Problem> errors,

        @Schema("By unique field, the id that has the value") @Omitted @Nullable
        Map<String, String> takenBy,

        @Schema("In a dry run: the rule of each run that would start") @Omitted @Nullable
        List<String> rules,

        @Schema("The unique fields whose value the entity gives up") @Omitted @Nullable
        List<String> frees,

        @Schema("True if the row was created as that of an erased person, without starting rules") @Omitted @Nullable
        Boolean erased,

        @Schema("What the row undoes, or would have undone, of the writes that no import has made") @Omitted @Nullable
        Edit edit,

        @Schema("True if the row's id was unknown, and may be that of an entity that was purged or has expired")
        @Omitted
        @Nullable
        Boolean perhapsPurged) {
    enum Kind {
        CREATED,
        CHANGED,
        UNCHANGED,
        KEPT,
        REFUSED
    }

    static RowOutcome taken(String id, Kind kind, long version, @Nullable List<String> rules, List<String> frees) {
        return new RowOutcome(
                id, kind, version, null, null, null, null, rules, frees.isEmpty() ? null : frees, null, null, null);
    }

    RowOutcome ofErasedPerson() {
        return new RowOutcome(
                id, outcome, version, code, detail, errors, takenBy, rules, frees, true, edit, perhapsPurged);
    }

    RowOutcome with(@Nullable Edit undone) {
        return new RowOutcome(
                id, outcome, version, code, detail, errors, takenBy, rules, frees, erased, undone, perhapsPurged);
    }

    RowOutcome perhapsPurgedIf(boolean mayReturn) {
        return mayReturn
                ? new RowOutcome(id, outcome, version, code, detail, errors, takenBy, rules, frees, erased, edit, true)
                : this;
    }

    static RowOutcome refused(
            JsonNode row,
            KontorException refusal,
            @Nullable Map<String, String> takenBy,
            @Nullable List<String> rules) {
        var id = row.path("id").asText(null);
        var errors = refusal instanceof Refusal withProblems ? withProblems.problems() : null;
        return new RowOutcome(
                id,
                Kind.REFUSED,
                null,
                refusal.code(),
                refusal.getMessage(),
                errors,
                takenBy,
                rules,
                null,
                null,
                null,
                null);
    }
}

package kontor.ingress.routes.entities;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kontor.ingress.http.Prefer;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.Admission;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Problem;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Imports one row: compares it with the entity, and writes the differences. */
final class RowImporter {
    /** A row is compared again if the entity was written concurrently, up to this many times in all. */
    private static final int MAX_ATTEMPTS = 8;
    /** The refusals that mean that the entity has changed since it was read. */
    private static final Set<String> CONFLICTS =
            Code.ids(Code.NO_ENTITY, Code.ENTITY_EXISTS, Code.ENTITY_DELETED, Code.OTHER_VERSION);

    private final ApiContext context;

    RowImporter(ApiContext context) {
        this.context = context;
    }

    /**
     * The origin of an import's rows.
     *
     * @param name the name of the file; the cause of each write begins with it
     * @param by the caller's name; null if the caller is anonymous
     * @param traceparent the caller's trace context
     * @param dryRun whether to skip the writes
     */
    record Source(
            String name, @Nullable String by, @Nullable String traceparent, boolean dryRun) {}

    /** Returns the row's outcome (created, changed or unchanged), or throws its refusal. */
    ObjectNode importRow(NounModel noun, JsonNode row, Source source) {
        var id = id(noun, row);
        KontorException conflict = null;
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            var now = context.entity(noun, id);
            var wanted = RowMerge.of(noun, now, (ObjectNode) row);
            if (wanted.isEmpty() && now.exists()) {
                return outcome(id, "unchanged", now.version());
            }
            var done = now.exists() ? "changed" : "created";
            if (source.dryRun) {
                return outcome(id, done, now.version());
            }
            try {
                return outcome(id, done, write(message(noun, id, now, wanted, source)));
            } catch (KontorException refusal) {
                if (!CONFLICTS.contains(refusal.code())) {
                    throw refusal;
                }
                conflict = refusal;
            }
        }
        throw conflict == null ? new IllegalStateException("no attempt was made") : conflict;
    }

    private static String id(NounModel noun, JsonNode row) {
        if (!row.isObject()) {
            throw Refusal.at(Code.BODY_MISFIT, "", "expected an object with fields of " + noun.name());
        }
        var id = row.get("id");
        if (id == null || !id.isTextual()) {
            throw Refusal.at(Code.BODY_MISFIT, "/id", "missing; expected the id as text, which identifies the row");
        }
        Admission.checkId(id.textValue(), "/id");
        return id.textValue();
    }

    private static ObjectNode outcome(String id, String outcome, long version) {
        return Json.object().put("id", id).put("outcome", outcome).put("version", version);
    }

    // --- writing

    private Message message(NounModel noun, String id, EntityState now, ObjectNode wanted, Source source) {
        var key = "import/" + source.name + "/" + context.ids().next();
        var version = now.exists() ? now.version() : null;
        var asked = new HttpWrite.Asked(key, context.clock().instant(), source.by, version, source.traceparent);
        if (!now.exists()) {
            return HttpWrite.create(noun, id, wanted, asked);
        }
        var changes = Json.object();
        wanted.properties().forEach(field -> changes.putObject(field.getKey()).set("$set", field.getValue()));
        return HttpWrite.update(noun, id, changes, asked);
    }

    /** Submits a write, and returns the entity's new version. */
    private long write(Message message) {
        var admitted = context.submitter().submit(message, Prefer.MAX_WAIT, true);
        return switch (admitted.answer()) {
            case Outcome.Done(var value)
            when value.path("status").asInt() < 400 -> value.path("version").asLong();
            case Outcome.Done(var value) ->
                throw new Refusal(
                        value.path("code").asText(), value.path("detail").asText(), problems(value.path("errors")));
            case Outcome.Refused(var code, var detail) -> throw new KontorException(code, detail);
            case null ->
                throw new KontorException(
                        Code.NODE_UNAVAILABLE,
                        "the write was accepted, but has not finished yet; send the row again to see its outcome");
        };
    }

    private static List<Problem> problems(JsonNode errors) {
        var problems = new ArrayList<Problem>();
        errors.forEach(error -> problems.add(
                new Problem(error.path("pointer").asText(), error.path("detail").asText())));
        return problems;
    }
}

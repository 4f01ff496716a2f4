package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import kontor.kernel.Limits;
import kontor.kernel.entity.CommandTranslation;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.Sizes;
import kontor.kernel.model.Translation;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.Ticket;
import kontor.kernel.run.replay.Query;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.StoreRefusal;
import kontor.kernel.run.replay.Values;
import kontor.kernel.where.Filter;
import kontor.kernel.where.FilterTranslation;
import kontor.kernel.where.Filters;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Change;
import kontor.sdk.words.Sort;
import kontor.sdk.words.Where;

/** The verbs of {@code db} as steps, in JSON. */
public final class EntitySteps {
    /** A size in bytes above the limit of a step's answer. At this size no more rows are read, and the answer is refused. */
    private static final long OVER_LIMIT = Limits.VALUE + 1L;

    private final Ticket ticket;
    private final RuleModel rule;
    private final RunHost host;
    private final Steps steps;
    private final ReservedReads reserved;

    public EntitySteps(Ticket ticket, RuleModel rule, RunHost host, Steps steps, ReservedReads reserved) {
        this.reserved = reserved;
        this.ticket = ticket;
        this.rule = rule;
        this.host = host;
        this.steps = steps;
    }

    public NounModel noun(String name) {
        var noun = steps.code().noun(name);
        if (noun == null) {
            throw new KontorException(
                    Code.NOUN_NOT_LOADED, name + " is not a noun of a loaded vocabulary (rule " + rule.name() + ")");
        }
        return noun;
    }

    // --- writing

    /** Returns an entity in normal form, with an id. */
    ObjectNode state(NounModel noun, JsonNode entity) {
        var given = ((ObjectNode) entity).deepCopy();
        if (given.path("id").isNull() || given.path("id").asText().isEmpty()) {
            given.put("id", steps.newId(noun.name()));
        }
        var fit = Fit.whole(given, noun.shape(), "");
        if (!fit.fits()) {
            throw Refusal.misfit(Code.VALUE_MISFIT, noun.name(), fit.problems());
        }
        return (ObjectNode) fit.value();
    }

    static JsonNode json(List<? extends Change<?>> changes) {
        var list = Json.list();
        for (var change : changes) {
            list.addObject()
                    .put("field", change.field())
                    .put("kind", Json.wireName(change.kind()))
                    .set("value", Json.of(change.value()));
        }
        return list;
    }

    /** Returns a condition in the names of the newest release. Only the running code knows the default of a removed field. */
    EntityCommand require(NounModel noun, JsonNode where) {
        return new EntityCommand.Require(
                steps.isOldRelease() ? FilterTranslation.of(noun, steps.newest(noun), where) : where);
    }

    /** Ends the attempt, which is then retried, while the cluster has a node that could not read the request. */
    void awaitUpgrade(String operation) {
        if (host.hasOlderNode()) {
            steps.journal()
                    .finish(
                            new RunHost.End.Unreachable(
                                    operation
                                            + " waits, because a node of the cluster has an older version of Kontor; it continues when all nodes are upgraded"));
        }
    }

    public Outcome forget(NounModel noun, String id) {
        return steps.effect(
                StepKind.FORGET,
                noun.name() + "/" + id,
                Json.of(null),
                (_, _) -> StoreRefusal.await(
                        host, host.store().forget(steps.newest(noun).name(), id)));
    }

    /** Carries out a write from outside. A refusal is returned, not thrown. */
    public EntityAnswer write(NounModel noun, String id, EntityCommand command) {
        var answers = new ArrayList<EntityAnswer>();
        var outcome = steps.effect(
                StepKind.WRITE, noun.name() + "/" + id, ticket.message().data(), (step, hash) -> {
                    var answer = ask(noun, id, command, step, hash);
                    answers.add(answer);
                    return outcome(answer);
                });
        return answers.isEmpty() ? replayed(outcome) : answers.getFirst();
    }

    private static EntityAnswer replayed(Outcome outcome) {
        return switch (outcome) {
            case Done(var value) ->
                new EntityAnswer.Done(
                        value.isNull() ? null : value, value.path("version").asLong());
            case Refused(var code, var detail, var _) -> new EntityAnswer.Refused(code, detail, List.of());
        };
    }

    /** Carries out the command of a step that has begun. */
    Outcome write(EntityKey entity, EntityCommand command, int step, String hash) {
        return outcome(ask(entity.noun(), entity.id(), command, step, hash));
    }

    private EntityAnswer ask(NounModel noun, String id, EntityCommand command, int step, String hash) {
        kontor.kernel.message.Admission.checkId(id, "/id");
        return new WrittenFiles(host, steps, noun, id).around(command, () -> askEntity(noun, id, command, step, hash));
    }

    private EntityAnswer askEntity(NounModel noun, String id, EntityCommand command, int step, String hash) {
        var forgotten = steps.personal().refusalOf(noun, id, command);
        if (forgotten != null) {
            return new EntityAnswer.Refused(forgotten.code(), forgotten.detail(), List.of());
        }
        var bare = command instanceof EntityCommand.WithoutRules(var inner) ? inner : command;
        var blind = bare instanceof EntityCommand.Create && (noun.fact() || steps.hasGenerated(id));
        var request = request(noun, id, command, new StepKey(ticket.run().id(), step, hash), blind);
        var answer = host.entity(request);
        for (int tries = 1; answer instanceof EntityAnswer.Contended || answer instanceof EntityAnswer.Stale; tries++) {
            // The first request to a shard of another node only fetches a lease.
            if (tries > 1 || answer instanceof EntityAnswer.Contended) {
                Contention.pause(host, steps, tries);
            }
            answer = host.entity(request);
        }
        return answer;
    }

    /** Returns a request in the names of the newest release. */
    EntityRequest request(NounModel noun, String id, EntityCommand command, StepKey key, boolean blind) {
        var request = new EntityRequest(
                noun,
                id,
                command,
                key,
                steps.first(),
                steps.personal().ofWrite(steps.cause(key.step()), noun, command),
                steps.chain().sends() + 1,
                ticket.run().startedAt(),
                blind);
        if (steps.isOldRelease()) {
            request = request.to(steps.newest(noun));
            request = request.with(new NewerParts(steps, noun, request.noun(), id).keptBy(request.command()));
            steps.requireReadable(noun.name(), CommandTranslation.misfits(request.noun(), request.command()));
            var gaps = CommandTranslation.gapsIfNew(noun, request.noun(), request.command());
            if (!gaps.isEmpty() && !steps.current(noun, id).exists()) {
                steps.requireReadable(noun.name(), gaps);
            }
        }
        return request;
    }

    private static Outcome outcome(EntityAnswer answer) {
        return switch (answer) {
            case EntityAnswer.Done(var state, var _) -> new Done(state == null ? NullNode.getInstance() : state);
            case EntityAnswer.Refused(var code, var detail, var _) -> new Refused(code, detail);
            case EntityAnswer.Unavailable _, EntityAnswer.Contended _, EntityAnswer.Stale _, EntityAnswer.Prepared _ ->
                throw new IllegalStateException("a write ends only when it is done or refused: " + answer);
        };
    }

    // --- reading

    public JsonNode get(NounModel noun, String id) {
        return readExisting(StepKind.GET, noun, id, state -> Json.of(state.state()));
    }

    /** Returns an object with the entity's {@code state} and {@code version}. */
    public JsonNode versioned(NounModel noun, String id) {
        return readExisting(
                        StepKind.VERSIONED,
                        noun,
                        id,
                        state -> Json.list()
                                .add(Json.object()
                                        .put("version", state.version())
                                        .<ObjectNode>set("state", Json.of(state.state()))))
                .path(0);
    }

    public Instant createdAt(NounModel noun, String id) {
        return Instant.parse(readExisting(StepKind.CREATED_AT, noun, id, state -> Json.of(state.createdAt()))
                .asText());
    }

    private JsonNode readExisting(StepKind kind, NounModel noun, String id, Function<EntityState, JsonNode> answer) {
        return Values.done(steps.read(kind, noun.name() + "/" + id, Json.of(null), _ -> {
            var state = kind == StepKind.CREATED_AT ? steps.current(noun, id) : reserved.current(noun, id);
            return state.exists()
                    ? new Done(answer.apply(state))
                    : new Refused(
                            Code.NO_ENTITY,
                            "there is no " + noun.name() + " '" + id + "'; create it first, or use find");
        }));
    }

    public JsonNode find(NounModel noun, String id) {
        return Values.done(steps.read(StepKind.FIND, noun.name() + "/" + id, Json.of(null), _ -> {
            var state = reserved.current(noun, id);
            return new Done(state.exists() ? Json.of(state.state()) : NullNode.getInstance());
        }));
    }

    public List<JsonNode> list(NounModel noun, Where<?> where, List<Sort<?>> sort, int limit) {
        return list(noun, Filters.of(noun, where), sort, limit, OVER_LIMIT);
    }

    /** Lists entities; the one with which they have {@code enoughBytes} is the last. */
    public List<JsonNode> list(NounModel noun, Filter filter, List<Sort<?>> sort, int limit, long enoughBytes) {
        var request = Json.object().put("limit", limit);
        request.set("where", Filters.json(filter));
        request.set("sort", Json.of(sort));
        var rows = steps.query(StepKind.LIST, noun, request, () -> readRows(noun, filter, sort, limit, enoughBytes));
        var result = new ArrayList<JsonNode>();
        rows.forEach(result::add);
        return result;
    }

    private Outcome readRows(NounModel own, Filter where, List<Sort<?>> order, int limit, long enoughBytes) {
        var max = limit > 0 ? Math.min(limit, Limits.ROWS) : Limits.ROWS + 1;
        var noun = steps.newest(own);
        var filter = FilterTranslation.of(own, noun, where);
        host.queries(noun, filter);
        var sort = order.stream()
                .filter(one -> Filters.shape(noun, one.field()) != null)
                .<Sort<?>>map(one -> new Sort<>(Translation.path(noun.shape(), one.field()), one.descending()))
                .toList();
        var rows = ((com.fasterxml.jackson.databind.node.ArrayNode) Json.of(List.of()));
        String cursor = null;
        long bytes = 0;
        do {
            var page = StoreRefusal.await(
                    host, host.store().rows(noun.name(), filter, sort, Math.min(1_000, max - rows.size()), cursor));
            for (var row : page.items()) {
                if (bytes < enoughBytes) {
                    rows.add(row.entity().state());
                    bytes += Sizes.of(row.entity().state());
                }
            }
            cursor = page.cursor();
        } while (cursor != null && rows.size() < max && bytes < enoughBytes);
        return rows.size() > Limits.ROWS
                ? new Refused(
                        Code.TOO_MANY_ROWS,
                        "more than " + Limits.ROWS + " " + noun.name()
                                + " match; use each(...), which starts a run for every one, or a limit")
                : new Done(rows);
    }

    public long count(NounModel noun, Where<?> where) {
        var filter = Filters.of(noun, where);
        return steps.query(StepKind.COUNT, noun, Filters.json(filter), () -> countRows(noun, filter))
                .asLong();
    }

    private Outcome countRows(NounModel own, Filter where) {
        var noun = steps.newest(own);
        var filter = FilterTranslation.of(own, noun, where);
        host.queries(noun, filter);
        return new Done(Json.of(StoreRefusal.await(host, host.store().count(noun.name(), filter))));
    }

    /** Asks the store a list or count once more, without a step. */
    Outcome repeat(NounModel noun, Query query) {
        var request = query.request();
        if (query.kind() == StepKind.COUNT) {
            return countRows(noun, Filters.parse(request, noun));
        }
        var sort = request.path("sort")
                .valueStream()
                .<Sort<?>>map(one -> new Sort<>(
                        one.path("field").asText(), one.path("descending").asBoolean()))
                .toList();
        return readRows(
                noun,
                Filters.parse(request.path("where"), noun),
                sort,
                request.path("limit").asInt(),
                OVER_LIMIT);
    }
}

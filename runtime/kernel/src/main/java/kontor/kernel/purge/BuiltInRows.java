package kontor.kernel.purge;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import kontor.kernel.backend.Parallel;
import kontor.kernel.builtin.RowLifetimes;
import kontor.kernel.builtin.RowLifetimes.Row;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Page;
import kontor.kernel.where.Filters;
import kontor.sdk.KontorException;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Invoice;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Task;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The built-in entities that the node still needs. */
@ApiStatus.Internal
public final class BuiltInRows {
    /** The rows that a purge or a retention period has selected, with what is needed to judge them. */
    record Scope(PurgeHost host, MatchingRows rows, UnfinishedRuns runs) {}

    private BuiltInRows() {}

    /** Refuses a noun whose rows must stay. */
    public static NounModel requirePurgeable(NounModel noun) {
        if (RowLifetimes.isPermanent(noun.shape().type())) {
            throw new KontorException(
                    Code.INVALID_PARAMETER,
                    noun.name()
                            + " can neither expire nor be purged, because the node numbers invoices or deliveries with it; choose another noun");
        }
        return noun;
    }

    /** Returns why a row must stay; null if it may go. */
    static @Nullable String objection(Scope scope, EntityState entity, boolean expires) {
        var noun = scope.rows().noun();
        var fields = entity.state();
        if (fields == null || !noun.shape().isBuiltIn()) {
            return null;
        }
        if (entity.exists() && unsettled(scope, new Row(noun.noun(), fields), expires) instanceof String reason) {
            return reason;
        }
        return noun.shape().type() == Invoice.class
                        && fields.hasNonNull("series")
                        && mayBeReissued(scope.host(), scope.runs(), fields, Objects.requireNonNull(entity.createdAt()))
                ? "its number could be issued again, because its series has not got past it, or an earlier run of Invoice.issue is unfinished"
                : null;
    }

    private static @Nullable String unsettled(Scope scope, Row row, boolean expires) {
        if (mustStay(row, expires)) {
            return "it is still " + stateOf(row) + "; finish or cancel that first";
        }
        var rows = rowsOf(scope.host());
        var owners = RowLifetimes.owners(row, rows);
        if (!owners.isEmpty()) {
            return "it belongs to " + nameOf(owners.getFirst()) + "; purge that first";
        }
        for (var part : RowLifetimes.parts(row, rows)) {
            if (mustStay(part, expires)) {
                return "its " + nameOf(part) + " is still " + stateOf(part) + "; finish or cancel that first";
            }
            if (isOfSameNoun(part, scope)
                    && !scope.rows().has(part.id(), scope.rows().read(part.id()))) {
                return "its " + nameOf(part) + " would stay; select both";
            }
        }
        return (row.noun().type() == Invoice.class || row.noun().type() == Payment.class)
                        && scope.runs().about(row.id()).stream()
                                .anyMatch(run -> !run.state().ended() && RowLifetimes.followsMoney(run.rule()))
                ? "a built-in run is still at work on it; purge it again later"
                : null;
    }

    private static boolean mustStay(Row row, boolean expires) {
        return switch (RowLifetimes.stage(row)) {
            case FINISHED -> false;
            case OPEN -> expires;
            case UNDER_WAY -> true;
        };
    }

    private static String stateOf(Row row) {
        var state = row.fields()
                .path(row.fields().has("state") ? "state" : "status")
                .asText();
        return state.matches("open|processing|due|queued|retrying") ? state : "waiting for money that may arrive";
    }

    private static String nameOf(Row row) {
        return row.noun().name() + " '" + row.id() + "'";
    }

    private static boolean isOfSameNoun(Row row, Scope scope) {
        return row.noun().type() == scope.rows().noun().noun().type();
    }

    /** Returns the ids of the rows of its own noun that must go before an entity, as an invoice must before its credit notes. */
    static List<String> predecessors(Scope scope, EntityState entity) {
        var noun = scope.rows().noun();
        return noun.shape().isBuiltIn() && entity.exists() && entity.state() instanceof JsonNode fields
                ? RowLifetimes.owners(new Row(noun.noun(), fields), rowsOf(scope.host())).stream()
                        .filter(owner -> isOfSameNoun(owner, scope))
                        .map(Row::id)
                        .toList()
                : List.of();
    }

    /** Whether a run may be waiting for the answer to this entity. */
    static boolean isOpenTask(NounModel noun, EntityState entity) {
        return noun.shape().type() == Task.class
                && entity.exists()
                && entity.state() instanceof JsonNode fields
                && RowLifetimes.stage(new Row(noun.noun(), fields)) == RowLifetimes.Stage.OPEN;
    }

    private static RowLifetimes.Rows rowsOf(PurgeHost host) {
        return (noun, values) -> {
            if (!(host.model().noun(noun.type()) instanceof NounModel model)) {
                return List.of();
            }
            var entities = values.get("id") instanceof String id
                    ? await(host.store().entity(model.name(), id)).stream()
                    : Page.all(cursor -> await(host.store()
                                    .rows(
                                            model.name(),
                                            Filters.parse(Json.of(values), model),
                                            List.of(),
                                            Parallel.PAGE,
                                            cursor)))
                            .map(Store.EntityRow::entity);
            return entities.filter(EntityState::exists)
                    .map(entity -> new Row(noun, Objects.requireNonNull(entity.state())))
                    .toList();
        };
    }

    private static boolean mayBeReissued(PurgeHost host, UnfinishedRuns runs, JsonNode invoice, Instant issued) {
        var series = invoice.path("series").asText();
        long last = await(host.store().entity($.InvoiceNumbering.name(), series))
                .filter(EntityState::exists)
                .map(EntityState::state)
                .map(state -> state.path("last").asLong())
                .orElse(0L);
        return last < invoice.path("number").asLong()
                || runs.about(series).stream()
                        .anyMatch(run -> run.type().equals($.Invoice.issue.name())
                                && !run.startedAt().isAfter(issued));
    }
}

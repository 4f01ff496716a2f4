package kontor.ingress.routes.operations;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import kontor.ingress.Foresight;
import kontor.ingress.bodies.Bodies.AnyObject;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.QueryString;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.support.RelatedRows;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store;
import kontor.kernel.release.Past;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** {@code /forecast}, and the part of {@code /inventory} from which {@code kontor backtest} makes its copy. */
public final class WhatIfRoutes {
    private static final long DAYS = 30;

    private final ApiContext context;
    private final Foresight foresight;
    private final Past past;

    @Schema(name = "ForecastProgress")
    record Working(String progress) {}

    public WhatIfRoutes(ApiContext context, Foresight foresight) {
        this.context = context;
        this.foresight = foresight;
        this.past = foresight.past();
    }

    public List<Route> routes() {
        return List.of(
                Route.get(
                                "/forecast",
                                "The work of the next days if no message arrives; 202 with the progress until it is ready",
                                AnyObject.class,
                                this::forecast,
                                "days",
                                "subject",
                                "forecast:noun")
                        .needs(RequiredAccess.READ_ALL),
                recorded(
                        "past", "The store's time, retention and schedules, for kontor backtest", _ -> past.overview()),
                recorded(
                        "log",
                        "The messages since a time with their runs, as they are recorded",
                        this::log,
                        "type",
                        "since",
                        "cursor"),
                recorded(
                        "open",
                        "The runs that were open at a time",
                        call -> past.open(at(call), text(call, "cursor")),
                        "past:at",
                        "cursor"),
                recorded(
                        "delayed",
                        "The delayed messages of a shard that are due at a time",
                        this::delayed,
                        "shard",
                        "past:at"),
                recorded(
                        "entity/{id}",
                        "An entity of a noun as it was before a time",
                        call -> past.entity(call.variable("id"), entity(call), at(call)),
                        "entity",
                        "past:at"),
                recorded(
                        "history/{id}",
                        "The events of an entity of a noun after a version",
                        this::history,
                        "entity",
                        "past:version"),
                recorded(
                        "matching/{id}",
                        "The matching rows of a noun as they were before a time",
                        this::rows,
                        "where",
                        "past:at",
                        "cursor"),
                recorded(
                        "claimant/{id}",
                        "The entity of a noun that has a unique value",
                        this::claimant,
                        "claim:field",
                        "claim:value"));
    }

    private Route recorded(String path, String summary, Function<Call, Object> read, String... parameters) {
        return Route.get(
                        "/inventory/" + path,
                        summary,
                        AnyObject.class,
                        call -> Reply.json(200, new HiddenTokens(context, call).inRecords(Wire.tree(read.apply(call)))),
                        parameters)
                .needs(RequiredAccess.READ_ALL);
    }

    private Reply forecast(Call call) {
        var subject = text(call, "subject");
        var noun = text(call, "noun");
        if (noun != null && subject == null) {
            throw new KontorException(
                    Code.INVALID_PARAMETER, "noun is given without subject; add the entity's id as subject");
        }
        var related = noun == null || subject == null
                ? null
                : RelatedRows.of(context, call, context.noun(noun), subject, QueryString.MAX_LIMIT);
        long days = Objects.requireNonNullElse(call.query().number("days", 1), DAYS);
        return switch (foresight.forecast(days, subject, related == null ? Set.of() : related.subjects())) {
            case Foresight.Answer.Ready(var report) ->
                Reply.json(200, related == null ? report : withNotes(report, related.missingWork()));
            case Foresight.Answer.Working(var progress) -> Reply.json(202, new Working(progress));
        };
    }

    private static JsonNode withNotes(JsonNode report, List<String> notes) {
        JsonNode copy = report.deepCopy();
        notes.forEach(copy.withArrayProperty("notes")::add);
        return copy;
    }

    private Object log(Call call) {
        return past.log(
                text(call, "type"),
                Objects.requireNonNullElse(call.query().instant("since"), Instant.EPOCH),
                text(call, "cursor"));
    }

    private Object delayed(Call call) {
        var shard = Math.clamp(number(call, "shard"), 0, Integer.MAX_VALUE);
        var until = at(call);
        return items(until == null ? List.of() : past.delayed(shard, until));
    }

    private Object history(Call call) {
        return items(past.history(call.variable("id"), entity(call), number(call, "version")));
    }

    private Object rows(Call call) {
        return past.rows(
                call.variable("id"),
                Objects.requireNonNullElseGet(call.query().json("where"), Json::object),
                at(call),
                text(call, "cursor"));
    }

    private Object claimant(Call call) {
        var field = Objects.requireNonNullElse(text(call, "field"), "");
        return items(
                past.claimant(call.variable("id"), field, Objects.requireNonNullElse(text(call, "value"), "")).stream()
                        .toList());
    }

    private static <T> Store.Page<T> items(List<T> items) {
        return new Store.Page<>(items, null);
    }

    private static String entity(Call call) {
        return Objects.requireNonNullElse(text(call, "entity"), "");
    }

    private static long number(Call call, String name) {
        return Objects.requireNonNullElse(call.query().number(name, 0), 0L);
    }

    private static @Nullable String text(Call call, String name) {
        return call.query().text(name);
    }

    private static @Nullable Instant at(Call call) {
        return call.query().instant("at");
    }
}

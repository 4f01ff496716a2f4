package kontor.ingress.routes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.Cause;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.TraceContext;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Gateway.Admitted;
import kontor.kernel.port.Gateway.RunView;
import kontor.kernel.port.Gateway.ScheduleView;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.Page;
import kontor.kernel.port.Store.RunWithSteps;
import kontor.kernel.port.Store.Tick;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.EachState;
import kontor.kernel.text.TimeText;
import org.jspecify.annotations.Nullable;

/** The JSON views of the API's responses. */
public final class Views {
    /** The type that a cause shows for a write over HTTP, instead of the internal message that carried it. */
    static final String HTTP = "http";

    private Views() {}

    public static <T> ObjectNode page(Page<T> page, Function<T, ? extends JsonNode> view) {
        return list(page.items(), page.cursor(), view);
    }

    public static <T> ObjectNode list(List<T> items, @Nullable String cursor, Function<T, ? extends JsonNode> view) {
        var list = Json.object();
        var array = list.putArray("items");
        items.forEach(item -> array.add(view.apply(item)));
        return list.put("cursor", cursor);
    }

    public static @Nullable String time(@Nullable Instant instant) {
        return instant == null ? null : TimeText.of(instant);
    }

    // --- entities

    public static ObjectNode row(String id, EntityState entity) {
        return Json.object()
                .put("id", id)
                .put("version", entity.version())
                .put("createdAt", time(entity.createdAt()))
                .put("updatedAt", time(entity.updatedAt()))
                .set("state", entity.state());
    }

    /** An event with its current field names. Its hash covers the names that it was written with. */
    public static ObjectNode history(NounModel noun, EntityEvent event) {
        return history(noun.name(), event).set("change", Translation.members(noun.shape(), event.change()));
    }

    static ObjectNode history(String noun, EntityEvent event) {
        var view = Json.object()
                .put("version", event.version())
                .put("time", time(event.time()))
                .put("event", noun + "." + event.kind().word());
        view.set("change", event.change());
        view.put("by", event.cause() == null ? null : event.cause().by());
        view.set("cause", cause(event.cause()));
        return view.put("hash", event.hash());
    }

    static JsonNode cause(@Nullable Cause cause) {
        if (cause == null || cause.within(null).equals(Cause.UNKNOWN)) {
            return Json.of(null);
        }
        return Json.object()
                .put("event", cause.event())
                .put("type", HttpWrite.TYPE.equals(cause.type()) ? HTTP : cause.type())
                .put("run", cause.run())
                .put("rule", cause.rule())
                .put("step", cause.step())
                .put("by", cause.by())
                .put("trace", trace(cause));
    }

    private static @Nullable String trace(Cause cause) {
        var trace = TraceContext.parse(cause.traceparent());
        return trace == null ? null : trace.id();
    }

    // --- messages

    public static ObjectNode message(LoggedMessage logged) {
        var message = logged.message();
        var view = Json.object()
                .put("id", message.id())
                .put("source", message.source())
                .put("type", message.type())
                .put("subject", message.subject())
                .put("time", time(message.time()))
                .put("trace", TraceContext.idOf(message));
        view.set("data", message.data());
        view.set("cause", cause(message.cause()));
        var runs = view.putArray("runs");
        logged.runs()
                .forEach(run -> runs.addObject()
                        .put("id", run.id())
                        .put("rule", run.rule())
                        .put("state", run.state().word()));
        return view;
    }

    /** An accepted message whose runs may not have ended. */
    public static ObjectNode accepted(Admitted admitted) {
        var view = Json.object()
                .put("id", admitted.id())
                .put("type", admitted.type())
                .put("duplicate", admitted.duplicate());
        var runs = view.putArray("runs");
        admitted.runs().forEach(run -> runs.addObject().put("id", run.id()).put("rule", run.rule()));
        return view;
    }

    /** An accepted message with its outcome. */
    public static ObjectNode done(Admitted admitted) {
        var view = Json.object()
                .put("id", admitted.id())
                .put("type", admitted.type())
                .put("duplicate", admitted.duplicate());
        switch (admitted.answer()) {
            case Outcome.Done(var value) -> view.set("result", value);
            case Outcome.Refused refused -> view.set("error", error(refused));
            case null -> {}
        }
        var runs = view.putArray("runs");
        admitted.runs().forEach(run -> runs.add(run(run)));
        return view;
    }

    private static ObjectNode run(RunView run) {
        var view = Json.object()
                .put("id", run.id())
                .put("rule", run.rule())
                .put("state", run.state().word());
        if (run.error() != null) {
            view.set("error", error(run.error()));
        }
        return view;
    }

    private static JsonNode error(Outcome.@Nullable Refused refused) {
        return refused == null
                ? Json.of(null)
                : Json.object().put("code", refused.code()).put("detail", refused.detail());
    }

    // --- runs

    /** A run without its steps, as lists show it. */
    public static ObjectNode run(RunRecord run) {
        var view = Json.object()
                .put("id", run.id())
                .put("rule", run.rule())
                .put("state", run.state().word())
                .put("event", run.message())
                .put("type", run.type())
                .put("subject", run.subject())
                .put("row", run.row())
                .put("release", release(run.release().id()))
                .put("attempts", run.attempts())
                .put("startedAt", time(run.startedAt()))
                .put("endedAt", time(run.endedAt()))
                .put("wakeAt", time(run.wakeAt()));
        if (run.row() != null) {
            view.put("parent", EachPage.parentOf(run));
        }
        view.set("error", error(run.error()));
        return view.set("result", run.result() == null ? Json.of(null) : run.result());
    }

    /** A run with its steps; {@code message} is null if it is no longer retained. */
    public static ObjectNode run(RunWithSteps found, @Nullable Message message) {
        return run(found.run(), found.steps(), found.cause())
                .put("trace", message == null ? null : TraceContext.idOf(message));
    }

    static ObjectNode run(RunRecord run, List<StepRecord> steps, @Nullable Cause cause) {
        var view = run(run);
        view.set("cause", cause(cause));
        var array = view.putArray("steps");
        steps.forEach(step -> array.add(step(step)));
        var operations = view.putArray("operations");
        run.operations().forEach(one -> operations.add(operation(one.operation().word(), one.by(), one.at())));
        var moves = view.put("stays", run.release().stays()).putArray("moves");
        run.release()
                .moves()
                .forEach(move -> moves.addObject()
                        .put("from", release(move.from()))
                        .put("to", move.to())
                        .put("at", time(move.at())));
        return view;
    }

    private static @Nullable String release(String id) {
        return id.isEmpty() ? null : id;
    }

    /** A manual operation on a run or a schedule. */
    private static ObjectNode operation(String word, @Nullable String by, Instant at) {
        return Json.object().put("operation", word).put("by", by).put("at", time(at));
    }

    private static ObjectNode step(StepRecord step) {
        var view = Json.object()
                .put("index", step.index())
                .put("kind", step.kind())
                .put("target", step.target());
        view.set("request", step.request());
        switch (step.outcome()) {
            case Outcome.Done(var value) -> view.set("result", value);
            case Outcome.Refused refused -> view.putNull("result").set("error", error(refused));
            case null -> view.putNull("result");
        }
        return view.put("startedAt", time(step.startedAt()))
                .put("endedAt", time(step.endedAt()))
                .put("attempts", step.attempts());
    }

    /** The progress of an {@code each}. */
    public static ObjectNode each(EachState each) {
        return Json.object()
                .put("noun", each.noun())
                .put("completed", each.completed())
                .put("failed", each.failed());
    }

    // --- schedules

    public static ObjectNode schedule(ScheduleView schedule, List<Tick> ticks) {
        var view = Json.object()
                .put("rule", schedule.rule())
                .put("cron", schedule.cron())
                .put("zone", schedule.zone())
                .put("next", time(schedule.next()))
                .put("paused", schedule.paused());
        var operations = view.putArray("operations");
        schedule.changes()
                .forEach(one -> operations.add(operation(one.paused() ? "pause" : "resume", one.by(), one.at())));
        var array = view.putArray("ticks");
        ticks.stream()
                .filter(tick -> tick.run() != null)
                .forEach(tick -> array.addObject()
                        .put("tick", time(tick.tick()))
                        .put("run", tick.run())
                        .put("state", tick.state() == null ? null : tick.state().word()));
        return view;
    }
}

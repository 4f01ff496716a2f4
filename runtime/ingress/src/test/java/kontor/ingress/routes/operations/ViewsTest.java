package kontor.ingress.routes.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import kontor.ingress.bodies.Bodies;
import kontor.ingress.bodies.MessageBodies.Accepted;
import kontor.ingress.bodies.MessageBodies.CauseView;
import kontor.ingress.bodies.MessageBodies.Done;
import kontor.ingress.bodies.ModelBodies.Row;
import kontor.ingress.bodies.ModelBodies.Rows;
import kontor.ingress.http.Calls;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.RoleFilter;
import kontor.kernel.access.Rights;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.Cause;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.port.Gateway.Admitted;
import kontor.kernel.port.Gateway.RunView;
import kontor.kernel.port.Gateway.ScheduleView;
import kontor.kernel.port.Store.RunWithSteps;
import kontor.kernel.port.Store.Tick;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.sdk.builtin.VocabularyIndex;
import org.junit.jupiter.api.Test;

class ViewsTest {
    private static final Instant TIME = Instant.parse("2026-11-01T00:00:00Z");

    /** Returns the JSON as a client parses it, without the Java types of its numbers. */
    private static JsonNode read(Object view) {
        return Json.parse(Bodies.text(view));
    }

    private static Admitted admitted(boolean done, Outcome answer, RunView... runs) {
        return new Admitted(
                "m-1",
                "Counter.track",
                false,
                done,
                List.of(runs),
                answer,
                "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-00");
    }

    @Test
    void aListHasItemsAndACursorThatIsNullAtTheEnd() {
        assertThat(read(new Rows(List.of(), null))).isEqualTo(Json.parse("""
                {"items":[],"cursor":null}"""));
        assertThat(read(new Rows(List.of(), "next")).path("cursor").asText()).isEqualTo("next");
    }

    @Test
    void aRowHasItsStateAndTheCommonFields() {
        var state = (ObjectNode) Json.parse("{\"id\":\"a\",\"status\":\"trial\"}");
        assertThat(read(Row.of("a", new EntityState(3, TIME, TIME, false, state, "h"))))
                .isEqualTo(Json.parse("""
                {"id":"a","version":3,"createdAt":"2026-11-01T00:00:00.000Z","updatedAt":"2026-11-01T00:00:00.000Z",
                 "state":{"id":"a","status":"trial"}}"""));
    }

    @Test
    void aTraceAloneIsNotACause() {
        var cause = new Cause(
                null, null, null, null, null, null, "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-00");
        assertThat(CauseView.of(cause)).isNull();
    }

    @Test
    void aWriteOverHttpHasTheCauseHttpWithItsCaller() {
        var cause = read(CauseView.of(new Cause("m-1", HttpWrite.TYPE, "r-1", "Kontor.write", 0, "ops")));
        assertThat(cause.path("type").asText()).isEqualTo("http");
        assertThat(cause.path("by").asText()).isEqualTo("ops");
    }

    @Test
    void anAcceptedMessageListsItsRuns() {
        var view = read(Accepted.of(admitted(false, null, new RunView("r-1", "Bench.track", RunState.RUNNING, null))));
        assertThat(view).isEqualTo(Json.parse("""
                {"id":"m-1","type":"Counter.track","duplicate":false,"runs":[{"id":"r-1","rule":"Bench.track"}]}"""));
    }

    @Test
    void aFinishedMessageHasItsResultAndTheStatesOfItsRuns() {
        var run = new RunView("r-1", "Bench.track", RunState.COMPLETED, null);
        assertThat(read(Done.of(admitted(true, new Outcome.Done(Json.of(7)), run))))
                .isEqualTo(Json.parse("""
                {"id":"m-1","type":"Counter.track","duplicate":false,"result":7,
                 "runs":[{"id":"r-1","rule":"Bench.track","state":"completed"}]}"""));
    }

    @Test
    void anEventHasNoResult() {
        assertThat(read(Done.of(admitted(true, null))).has("result")).isFalse();
    }

    @Test
    void aFailedRunHasItsError() {
        var refused = new Outcome.Refused("KON-2409", "exists");
        var view = read(Done.of(admitted(true, refused, new RunView("r-1", "A.b", RunState.FAILED, refused))));
        assertThat(view.at("/error/code").asText()).isEqualTo("KON-2409");
        assertThat(view.at("/runs/0/error/detail").asText()).isEqualTo("exists");
    }

    @Test
    void aStepInProgressHasNoResultYet() {
        var step = new StepRecord(0, "sleep", "", "h", Json.object(), null, TIME, null, 1);
        var run = new kontor.kernel.run.RunRecord(
                "r-1",
                0,
                "A.b",
                "/events",
                "m-1",
                "A.b",
                "s",
                null,
                RunState.SLEEPING,
                1,
                "f",
                TIME,
                null,
                TIME,
                null,
                null);
        var model = ModelBuilder.build(List.of(new VocabularyIndex()), List.of(), _ -> "");
        var call = Calls.get("/runs/r-1");
        call.caller(null, Rights.ALL);
        var views = new RunViews(new RoleFilter(new ApiContext(null, model, null, null, null, null, null, null), call));
        var view = read(views.whole(
                new RunWithSteps(run, List.of(step), null),
                null,
                new RunViews.Waits(null, null, null, null),
                RetryEffects.NONE));
        assertThat(view.path("state").asText()).isEqualTo("sleeping");
        assertThat(view.at("/steps/0/result").isNull()).isTrue();
        assertThat(view.at("/steps/0/endedAt").isNull()).isTrue();
        assertThat(view.path("event").asText()).isEqualTo("m-1");
    }

    @Test
    void aScheduleHasItsNextAndLastTicks() {
        var view = read(SchedulesRoutes.Schedule.of(
                new ScheduleView("A.daily", "0 0 * * *", "Z", TIME, false),
                List.of(new Tick(TIME, "r-1", RunState.COMPLETED)),
                2,
                List.of(TIME)));
        assertThat(view).isEqualTo(Json.parse("""
                {"rule":"A.daily","cron":"0 0 * * *","zone":"Z","next":"2026-11-01T00:00:00.000Z","paused":false,
                 "operations":[],"ticks":[{"tick":"2026-11-01T00:00:00.000Z","run":"r-1","state":"completed"}],
                 "skipped":2,"upcoming":["2026-11-01T00:00:00.000Z"]}"""));
    }
}

package kontor.ingress.routes.entities;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import kontor.ingress.http.AnonymousLimit;
import kontor.ingress.http.Call;
import kontor.ingress.http.Prefer;
import kontor.ingress.http.PublicPage;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.access.TaskSignatures;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Admission.Inbound;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.Task;
import org.jspecify.annotations.Nullable;

/**
 * {@code /decide/{task}/{signature}}: the page on which a task's assignee decides it without an account. Only its form
 * decides, because mail scanners open links.
 */
public final class DecisionRoutes {
    private static final String PATH = "/" + TaskSignatures.AREA + "/{task}/{signature}";

    private final ApiContext context;
    private final TaskSignatures signatures;
    private final AnonymousLimit limit;

    public DecisionRoutes(ApiContext context, TaskSignatures signatures, AnonymousLimit limit) {
        this.context = context;
        this.signatures = signatures;
        this.limit = limit;
    }

    public List<Route> routes() {
        var show =
                new Route.Doc("The page behind the link in a task's mail; decides nothing", List.of(), null, 200, null);
        var decide = new Route.Doc(
                "Decides a task with the form of its page: outcome and reason", List.of(), null, 200, null);
        return List.of(
                Route.of(
                                "GET",
                                PATH,
                                show,
                                call -> withOpenTask(call, 200, task -> DecisionPage.question(200, task, null)))
                        .needs(RequiredAccess.NO_CREDENTIAL),
                Route.of("POST", PATH, decide, call -> withOpenTask(call, 409, task -> decide(call, task)))
                        .needs(RequiredAccess.NO_CREDENTIAL));
    }

    private Reply withOpenTask(Call call, int statusIfAnswered, Function<Task, Reply> then) {
        var refusal = limit.refusal(call);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        var task = task(call.variable("task"));
        var signed = task == null || task.assignee() == null
                ? null
                : signatures
                        .verify(task.id(), task.assignee(), call.variable("signature"))
                        .orElse(null);
        if (task == null || signed == null) {
            return PublicPage.invalid();
        }
        if (task.state() == Task.State.EXPIRED || !context.clock().instant().isBefore(end(task, signed))) {
            return DecisionPage.expired(task);
        }
        return task.state() == Task.State.OPEN ? then.apply(task) : DecisionPage.answeredBefore(statusIfAnswered, task);
    }

    private @Nullable Task task(String id) {
        var entity = context.entity(context.noun($.Task.name()), id);
        return entity.exists() ? Json.as(Objects.requireNonNull(entity.state()), Task.class) : null;
    }

    private Instant end(Task task, Instant signed) {
        var lifetime = context.settings().customers().taskLinks();
        return task.due() == null || lifetime.isZero() ? signed.plus(lifetime) : task.due();
    }

    private Reply decide(Call call, Task task) {
        var form = PageInput.form(call);
        var outcome = form.getOrDefault("outcome", "");
        var allowed =
                task.outcomes() == null ? !outcome.isBlank() : task.outcomes().contains(outcome);
        if (!allowed || outcome.equals(Task.EXPIRED)) {
            return DecisionPage.question(422, task, "Please choose an answer.");
        }
        var reason = form.getOrDefault("reason", "").strip().replace("\r\n", "\n");
        var answer = new Task.Complete(task.id(), outcome, reason.isEmpty() ? null : reason);
        var message = Admission.admit(context.model(), inbound(call, task, answer));
        return switch (context.submitter()
                .submit(message, Prefer.MAX_WAIT, true)
                .answer()) {
            case Outcome.Done _ -> DecisionPage.thanks(task, outcome);
            case Outcome.Refused _ -> overtaken(task.id());
            case null -> DecisionPage.received(task);
        };
    }

    private Reply overtaken(String id) {
        var task = task(id);
        if (task == null || task.state() == Task.State.EXPIRED) {
            return DecisionPage.expired(task);
        }
        return task.state() == Task.State.OPEN
                ? DecisionPage.question(409, task, "The question has changed. Please answer again.")
                : DecisionPage.answeredBefore(409, task);
    }

    private Inbound inbound(Call call, Task task, Task.Complete answer) {
        // The name of a caller is never encrypted, so it must not repeat an address that may have to be forgotten.
        var who = context.model().personal().persons().isEmpty() ? task.assignee() : "assignee";
        return new Inbound(
                context.ids().next(),
                "/" + TaskSignatures.AREA,
                $.Task.complete.name(),
                null,
                context.clock().instant(),
                Json.of(answer),
                "",
                "link:" + who,
                call.traceparent());
    }
}

package kontor.ingress.routes;

import static kontor.kernel.access.Permission.Operation.OPERATE;
import static kontor.kernel.access.Permission.Operation.READ;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import kontor.ingress.http.Call;
import kontor.kernel.access.Requirements;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.Page;
import kontor.kernel.run.Branches;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import org.jspecify.annotations.Nullable;

/** Limits messages, runs and steps to those that the caller of one request may see. */
public final class RoleFilter {
    /** The limit on store reads for one page. A page that is still short after that has a cursor. */
    private static final int MAX_READS = 20;

    private final Call call;
    private final Requirements requirements;

    public RoleFilter(ApiContext context, Call call) {
        this.call = call;
        this.requirements = new Requirements(context.model());
    }

    /** A paged query of the store. */
    @FunctionalInterface
    public interface Pages<T> {
        CompletionStage<Page<T>> read(int limit, @Nullable String cursor);
    }

    /** Returns the requested page, topped up from further pages if items were filtered out. */
    public <T> Page<T> page(Pages<T> pages, Predicate<T> visible) {
        int limit = call.query().limit();
        var cursor = call.query().text("cursor");
        if (call.rights().hasAll(READ)) {
            return Futures.await(pages.read(limit, cursor));
        }
        var items = new ArrayList<T>();
        for (int i = 0; i < MAX_READS; i++) {
            int wanted = limit - items.size();
            var page = Futures.await(pages.read(wanted, cursor));
            page.items().stream().filter(visible).forEach(items::add);
            cursor = page.cursor();
            // The store returns a short page if its items are large.
            if (cursor == null
                    || items.size() == limit
                    || (!items.isEmpty() && page.items().size() < wanted)) {
                break;
            }
        }
        return new Page<>(items, cursor);
    }

    // --- messages

    public boolean sees(LoggedMessage logged) {
        return call.rights().hasAll(READ) || call.rights().has(requirements.toRead(logged.message()));
    }

    public void require(LoggedMessage logged) {
        call.require(requirements.toRead(logged.message()));
    }

    /** Refuses a type that the caller may not read; null stands for all visible ones. */
    public void requireType(@Nullable String type) {
        if (type != null) {
            call.require(requirements.toRead(type));
        }
    }

    // --- rules and their runs

    public boolean seesAllRules() {
        return call.rights().hasAll(READ) || call.rights().hasAll(OPERATE);
    }

    public boolean seesRule(String rule) {
        return readsRule(rule) || call.rights().has(requirements.onRule(OPERATE, rule));
    }

    private boolean readsRule(String rule) {
        return call.rights().has(requirements.onRule(READ, rule));
    }

    /** Refuses a rule that the caller may neither read nor operate; null stands for all visible ones. */
    public void requireRule(@Nullable String rule) {
        if (rule != null && !seesRule(rule)) {
            call.require(requirements.onRule(READ, rule));
        }
    }

    public void requireOperating(String rule) {
        call.require(requirements.onRule(OPERATE, rule));
    }

    /** Removes the queue keys from a rule's gates, unless the caller may read everything that can queue there. */
    public ArrayNode gates(RuleModel rule, ArrayNode gates) {
        for (var gate : gates) {
            if (gate.hasNonNull("shared") ? !call.rights().hasAll(READ) : !readsRule(rule.name())) {
                ((ObjectNode) gate).putArray("longest");
            }
        }
        return gates;
    }

    /** Removes business data from a run's view if the caller may only operate the run. */
    public ObjectNode run(RunRecord run, ObjectNode view) {
        if (!readsRule(run.rule())) {
            view.putNull("subject").putNull("row").putNull("result");
            view.put("hidden", requirements.onRule(READ, run.rule()).toString());
            if (view.path("queuedAt") instanceof ObjectNode place) {
                place.putNull("key");
            }
            if (view.has("stays")) {
                view.putNull("stays");
            }
            hideDetail(view);
        } else if (Branches.hasResult(run) && !call.rights().hasAll(READ)) {
            // Like the step that its parent has of it: it may be an entity of any noun.
            view.putNull("result");
        }
        return view;
    }

    /** Also removes the data of each step whose noun or verb the caller may not read. */
    public ObjectNode run(RunRecord run, List<StepRecord> steps, ObjectNode view) {
        for (int i = 0; i < steps.size(); i++) {
            var step = steps.get(i);
            var needed = readsRule(run.rule())
                    ? requirements.toRead(step, run.rule())
                    : requirements.onRule(READ, run.rule());
            if (!call.rights().has(needed)) {
                var shown = (ObjectNode) view.path("steps").path(i);
                shown.put("target", step.target().split("/", 2)[0]).put("hidden", needed.toString());
                hideDetail(shown.putNull("request").putNull("result"));
            }
        }
        return run(run, view);
    }

    private static void hideDetail(ObjectNode view) {
        if (view.path("error") instanceof ObjectNode error) {
            error.put("detail", "hidden; it needs " + view.path("hidden").asText());
        }
    }
}

package kontor.ingress.routes;

import static kontor.kernel.access.Permission.Operation.OPERATE;
import static kontor.kernel.access.Permission.Operation.READ;

import java.util.ArrayList;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import kontor.ingress.http.Call;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Requirements;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Queries;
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
    private final Queries store;
    private final Requirements requirements;

    public RoleFilter(ApiContext context, Call call) {
        this.call = call;
        this.store = context.store();
        this.requirements = new Requirements(context.model());
    }

    /** A paged query of the store. */
    @FunctionalInterface
    public interface Pages<T> {
        CompletionStage<Page<T>> read(int limit, @Nullable String cursor);
    }

    /** Returns the requested page, topped up from further pages if items were filtered out. */
    public <T> Page<T> page(Pages<T> pages, Predicate<T> visible) {
        return call.rights().hasAll(READ)
                ? Futures.await(pages.read(call.query().limit(), call.query().text("cursor")))
                : filtered(pages, visible);
    }

    /** Like {@link #page}, for a test that also applies to a caller who may read everything. */
    public <T> Page<T> filtered(Pages<T> pages, Predicate<T> visible) {
        int limit = call.query().limit();
        var cursor = call.query().text("cursor");
        var items = new ArrayList<T>();
        for (int i = 0; i < MAX_READS; i++) {
            int wanted = limit - items.size();
            var page = Futures.await(pages.read(wanted, cursor));
            page.items().stream().filter(visible).forEach(items::add);
            cursor = page.cursor();
            // The store returns a short page if its items are large.
            if (cursor == null
                    || items.size() == limit
                    || (page.items().isEmpty() && call.rights().hasAll(READ))
                    || (!items.isEmpty() && page.items().size() < wanted)) {
                break;
            }
        }
        return new Page<>(items, cursor);
    }

    /**
     * Returns the items about a subject, in pages that do not show whether it has hidden ones.
     *
     * @param all the list of all subjects
     * @param wanted whether an item is about the subject, and visible
     */
    public <T> Pages<T> about(Pages<T> ofSubject, Pages<T> all, Predicate<T> wanted, ToLongFunction<T> size) {
        boolean seesAll = call.rights().hasAll(READ);
        if (!seesAll && store.indexesSubjects()) {
            return new DiscreetPages<>(ofSubject, wanted, size);
        }
        // A scan passes over a hidden item as it does over that of another subject.
        var candidates = seesAll ? ofSubject : all;
        return (limit, cursor) -> Queries.matching(candidates::read, wanted, size, limit, cursor);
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
        return readsRule(rule) || operates(rule);
    }

    public boolean operates(String rule) {
        return call.rights().has(requirements.onRule(OPERATE, rule));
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

    /** Whether the caller has a right to a rule; null stands for all rules. */
    public boolean may(Permission.Operation operation, @Nullable String rule) {
        return call.rights().hasAll(operation)
                || (rule != null && call.rights().has(requirements.onRule(operation, rule)));
    }

    /** Refuses a caller without that right. */
    public void require(Permission.Operation operation, @Nullable String rule) {
        if (rule != null) {
            call.require(requirements.onRule(operation, rule));
        } else if (!call.rights().hasAll(operation)) {
            throw call.forbidden(operation.name().toLowerCase(Locale.ROOT));
        }
    }

    public void requireOperating(String rule) {
        call.require(requirements.onRule(OPERATE, rule));
    }

    /** Whether the caller may read everything that can queue at a rule's gate, and so the keys of its queues. */
    public boolean seesKeys(RuleModel rule, boolean sharedGate) {
        return sharedGate ? call.rights().hasAll(READ) : readsRule(rule.name());
    }

    /** Returns the permission that the caller lacks for a run's business data; null if it has it. */
    public @Nullable Permission missing(RunRecord run) {
        return missing(requirements.onRule(READ, run.rule()));
    }

    /** Like {@link #missing(RunRecord)} for a step, whose noun or verb the caller must be allowed to read too. */
    public @Nullable Permission missing(RunRecord run, StepRecord step) {
        if (!readsRule(run.rule())) {
            return missing(run);
        }
        return Stream.concat(Stream.of(requirements.toRead(step, run.rule())), requirements.toReadQuoted(step).stream())
                .filter(needed -> !call.rights().has(needed))
                .findFirst()
                .orElse(null);
    }

    private @Nullable Permission missing(Permission needed) {
        return call.rights().has(needed) ? null : needed;
    }

    /** The result of a branch is treated like the step that its parent has of it: it may be an entity of any noun. */
    public boolean seesResult(RunRecord run) {
        return readsRule(run.rule())
                && (!Branches.hasResult(run) || call.rights().hasAll(READ));
    }
}

package kontor.kernel.flow;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.function.Function;
import kontor.kernel.flow.FlowControl.Collect;
import kontor.kernel.flow.FlowControl.Limit;
import kontor.kernel.message.Message;
import kontor.kernel.model.ReleaseContext;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.VerbModel;
import kontor.sdk.FlowOptions;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas.KeyFunction;
import kontor.sdk.Rate;
import kontor.sdk.Rule;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Awaitable;
import kontor.sdk.words.Command;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Builds a rule's {@link FlowControl} from its author's options, and refuses options that cannot work. */
public final class FlowControls<P> {
    private static final int MAX_BATCH_SIZE = 1_000;

    /** A throttle keeps a row for each start within its period. */
    private static final int MAX_PER_PERIOD = 100_000;

    private final String rule;
    private final Class<?> code;
    private final Function<Message, P> payload;
    private final List<Limit> limits = new ArrayList<>();
    private @Nullable Collect collect;
    private @Nullable KeyFunction<P> turnKey;

    private FlowControls(String rule, Object lambda, Function<Message, P> payload) {
        this.rule = rule;
        this.code = lambda.getClass();
        this.payload = payload;
    }

    /** Returns the flow control of a rule that reacts to messages. Refused with KON-1740 or KON-1741. */
    public static <P> FlowControl of(String name, Rule.On<P> rule, Function<Message, P> payload) {
        var builder = new FlowControls<>(name, rule.lambda(), payload);
        var flow = builder.build(rule.flow());
        if (flow.collect() != null && rule.source() instanceof Command<?, ?>) {
            throw builder.misfit("each command needs its own answer, so its messages cannot be debounced or batched;"
                    + " use concurrency(...) or throttle(...)");
        }
        if (rule.batchBody() == null && flow.collect() instanceof FlowControl.Batch) {
            throw builder.misfit(
                    "batch(...) needs a body that takes a list; write onBatch(event, all -> ...) for on(...)");
        }
        if (rule.batchBody() != null && !(flow.collect() instanceof FlowControl.Batch)) {
            throw builder.misfit("onBatch(...) needs the size of a batch; add .batch(100, seconds(10))");
        }
        return flow;
    }

    /** Returns the flow control of a rule that runs by a schedule. Refused with KON-1740. */
    public static FlowControl of(String name, Rule.Every rule) {
        return new FlowControls<Object>(name, rule.body(), message -> message).build(rule.flow());
    }

    /** Refuses (KON-1742) rules that share limits under one name, and disagree about them. */
    public static void requireSameInGroups(Collection<RuleModel> rules) {
        var first = new HashMap<String, RuleModel>();
        for (var rule : rules) {
            var group = rule.flow().group();
            var other = group == null ? null : first.putIfAbsent(group, rule);
            if (other != null && !describe(other).equals(describe(rule))) {
                throw new KontorException(
                        Code.SHARED_LIMITS_DIFFER,
                        "the rules that share '" + group + "' need the same limits, but " + other.name() + " has "
                                + describe(other) + " and " + rule.name() + " has " + describe(rule));
            }
        }
    }

    /** Refuses (KON-1741) a rule whose open runs no message could join or cancel. */
    @ApiStatus.Internal
    public static void requireSubjects(RuleModel rule, Function<String, @Nullable VerbModel> verbs) {
        var options = rule.flow().openRuns();
        var own = rule.listens() instanceof RuleModel.Listens.To to ? verbs.apply(to.type()) : null;
        if (options.areJoined()
                && (own == null
                        || own.subject() == null
                        || !own.external()
                        || own.kind() != VerbModel.Kind.EVENT
                        || rule.answers())) {
            throw misfit(
                    rule.name(),
                    "joiningOpenRun() needs an event of the vocabulary that has a subject, and no command, action, wildcard or event of an entity; send such an event");
        }
        for (var type : options.cancelledBy()) {
            for (var verb : Arrays.asList(own, verbs.apply(type))) {
                if (verb == null || verb.subject() == null) {
                    throw misfit(
                            rule.name(),
                            "cancelOn(" + type + ") finds runs by their subject, which "
                                    + (verb == null ? "a wildcard or an unknown verb" : verb.name())
                                    + " does not have; mark a component with @Subject, or use scope(...)");
                }
            }
        }
    }

    private static List<String> describe(RuleModel rule) {
        return rule.flow().limits().stream()
                .map(limit ->
                        limit.name() + " " + limit.permits() + (limit.period() == null ? "" : " in " + limit.period()))
                .toList();
    }

    private FlowControl build(FlowOptions<P> given) {
        given.options().forEach(this::add);
        var exclusive = given.exclusive();
        if (exclusive != null && exclusive.key() != null) {
            if (collect != null) {
                throw misfit(
                        "runs take turns by the key of debounce(...) or batch(...); give the key there, and write exclusive() without one");
            }
            turnKey = exclusive.key();
        }
        var group = given.group();
        var priority = given.priority();
        if (group != null && (group.isBlank() || limits.isEmpty())) {
            throw misfit("shared(\"" + group + "\") needs a name, and a concurrency(...) or throttle(...) to share");
        }
        // A run that waits for its own key's limit must hold no permit that all keys need.
        limits.sort(Comparator.comparing((Limit limit) -> limit.key() == null)
                .thenComparing(limit -> limit.period() != null));
        return new FlowControl(
                List.copyOf(limits),
                collect,
                exclusive != null,
                key(turnKey),
                priority == null ? null : message -> called(priority::of, message),
                group,
                openRuns(given));
    }

    private FlowControl.OpenRuns openRuns(FlowOptions<P> given) {
        var name = given.turnGroup();
        if (name != null && name.isBlank()) {
            throw misfit("exclusiveWith(\"" + name + "\") needs a name");
        }
        if ((name != null || given.joinsOpenRun()) && (given.exclusive() == null || collect != null)) {
            throw misfit(
                    "exclusiveWith(...) and joiningOpenRun() make a rule exclusive, and do not combine with parallel(), serial(), inOrder(), debounce(...) or batch(...)");
        }
        if (given.joinsOpenRun() && turnKey != null) {
            throw misfit(
                    "an event joins the open run of its subject, so exclusive(...) can have no key; mark the key with @Subject instead");
        }
        if (!given.cancellations().isEmpty() && collect instanceof FlowControl.Batch) {
            throw misfit(
                    "a batch has no single subject, so it does not combine with cancelOn(...); check each item in the body instead");
        }
        return new FlowControl.OpenRuns(
                name,
                given.joinsOpenRun(),
                given.cancellations().stream().map(Awaitable::name).toList());
    }

    private void add(FlowOptions.Option<P> option) {
        switch (option) {
            case FlowOptions.Concurrency<P>(int runs, var key) -> {
                require(runs >= 1, "concurrency(" + runs + "): expected at least 1");
                limit("concurrency", runs, null, key);
            }
            case FlowOptions.Throttle<P>(var rate, var key) -> {
                require(
                        rate.amount() <= MAX_PER_PERIOD,
                        "throttle of " + rate.amount() + " in " + rate.period() + ": expected at most " + MAX_PER_PERIOD
                                + " in a period; give the rate for a shorter period");
                limit("throttle", (int) rate.amount(), rate.period(), key);
            }
            case FlowOptions.Debounce<P>(var quiet, var atMost, var key) -> {
                requireWait("debounce", quiet);
                if (atMost != null) {
                    requireWait("debounce", atMost);
                    require(
                            atMost.compareTo(quiet) >= 0,
                            "debounce(" + quiet + ", " + atMost
                                    + "): expected the pause first, then a longest wait that is not shorter");
                }
                collect(new FlowControl.Debounce(quiet, atMost), key);
            }
            case FlowOptions.Batch<P>(int size, var atMost, var key) -> {
                require(
                        size >= 1 && size <= MAX_BATCH_SIZE,
                        "batch of " + size + ": expected 1 to " + MAX_BATCH_SIZE + " messages");
                requireWait("batch", atMost);
                collect(new FlowControl.Batch(size, atMost), key);
            }
        }
    }

    private void limit(String kind, int permits, @Nullable Duration period, @Nullable KeyFunction<P> key) {
        long before = limits.stream()
                .filter(other -> (other.period() == null) == (period == null) && (other.key() == null) == (key == null))
                .count();
        var name = kind + (key == null ? "" : "-by-key") + (before == 0 ? "" : "-" + (before + 1));
        limits.add(new Limit(name, permits, period, key(key)));
    }

    private void collect(Collect how, @Nullable KeyFunction<P> key) {
        if (collect != null) {
            throw misfit("a rule can have only one debounce(...) or batch(...); remove the other");
        }
        collect = how;
        turnKey = key;
    }

    private @Nullable Function<Message, String> key(@Nullable KeyFunction<P> key) {
        return key == null ? null : new Key(message -> called(key::of, message));
    }

    private <T extends @Nullable Object> T called(Function<P, T> function, Message message) {
        try (var _ = ReleaseContext.enter(code)) {
            return function.apply(payload.apply(message));
        }
    }

    private void requireWait(String option, Duration wait) {
        require(
                wait.isPositive() && wait.compareTo(Rate.LONGEST) <= 0,
                option + " with a wait of " + wait + ": expected more than zero, and at most " + Rate.LONGEST.toDays()
                        + " days");
    }

    private void require(boolean holds, String problem) {
        if (!holds) {
            throw new KontorException(Code.FLOW_OUT_OF_RANGE, "rule " + rule + ": " + problem);
        }
    }

    private KontorException misfit(String problem) {
        return misfit(rule, problem);
    }

    private static KontorException misfit(String rule, String problem) {
        return new KontorException(Code.CONFLICTING_OPTIONS, "rule " + rule + ": " + problem);
    }
}

package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.kernel.lint.BusinessCode;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.OwnCode;
import kontor.kernel.run.Precedent;
import kontor.kernel.run.Provisions;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.Ticket;
import kontor.sdk.Retry;
import kontor.testkit.virtual.Outside;
import kontor.testkit.virtual.Witness;
import org.jspecify.annotations.Nullable;

/**
 * Disturbs one play of a story: messages arrive early, steps are slow, calls fail once, and overdue work starts late. Each disturbance is named by a sentence, and whether it
 * happens depends only on the seed and that name. Leaving one out therefore changes no other.
 */
final class Disturbances {
    /** A longer pause before a retry would change what the story means by its times. */
    private static final Duration BRIEF = Duration.ofSeconds(10);

    private static final int SLOWEST_MILLIS = 200;

    private final long seed;
    private final @Nullable Set<String> only;
    private final SequencedSet<String> happened = new LinkedHashSet<>();
    private final Set<String> failedRuns = new HashSet<>();
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, Integer> runsOfRule = new HashMap<>();
    private Instant slowUntil = Instant.MIN;
    private Instant lateUntil = Instant.MIN;
    private Duration lateness = Duration.ZERO;

    /** With {@code only}, no other disturbance happens. */
    Disturbances(long seed, @Nullable Set<String> only) {
        this.seed = seed;
        this.only = only;
    }

    static Disturbances none() {
        return new Disturbances(0, Set.of());
    }

    long seed() {
        return seed;
    }

    /** Returns those that have happened, in their order. */
    List<String> happened() {
        return List.copyOf(happened);
    }

    /** Returns by how much they can have delayed any work. */
    Duration lateness() {
        return lateness;
    }

    private long draw(String name, int bound) {
        return Math.floorMod(
                ByteBuffer.wrap(Ids.digest(Long.toString(seed), name)).getLong(), bound);
    }

    // Some races need many disturbances, and others that a rival has none, so the plays differ in their rates.
    private boolean happens(String name, String kind, int leastPercent) {
        return (only == null || only.contains(name))
                && draw(name, 100) < leastPercent + draw(kind, 50)
                && happened.add(name);
    }

    /** Whether a message arrives before the work of the earlier ones is done. */
    boolean isEarly(int message, String type) {
        return happens(
                "message " + message + " (" + type + ") arrives before the earlier ones are handled", "early", 50);
    }

    /** Returns how late a shard starts after an outage, which changes the order of the work that is overdue. */
    Duration startOf(int shard, int outage, Instant now) {
        var name = "the overdue work of shard " + shard + " starts late after outage " + outage;
        return happens(name, "start", 25) ? holdUp(name, now) : Duration.ZERO;
    }

    private Duration holdUp(String what, Instant now) {
        var duration = Duration.ofMillis(1 + draw("duration of " + what, SLOWEST_MILLIS));
        delay(now, duration);
        slowUntil = Collections.max(List.of(slowUntil, now.plus(duration)));
        return duration;
    }

    /** Returns the time until which they still hold up work; null if they hold up none. */
    @Nullable
    Instant busyUntil(Instant now, Supplier<List<RunRecord>> runs) {
        if (slowUntil.isAfter(now)) {
            return slowUntil;
        }
        // An early message may have come before the entity that it needs.
        var retry = happened.isEmpty()
                ? Optional.<Instant>empty()
                : runs.get().stream()
                        .filter(run -> run.state() == RunState.RETRYING && run.attempts() <= 1)
                        .filter(run -> failedRuns.contains(run.id()) || run.lacksEntity())
                        .flatMap(run -> Stream.ofNullable(run.dueAt()))
                        .filter(due -> due.isAfter(now) && !due.isAfter(now.plus(BRIEF)))
                        .min(Comparator.naturalOrder());
        return retry.orElse(null);
    }

    private void delay(Instant from, Duration duration) {
        var end = from.plus(duration);
        if (end.isAfter(lateUntil)) {
            lateness = lateness.plus(Duration.between(from.isAfter(lateUntil) ? from : lateUntil, end));
            lateUntil = end;
        }
    }

    /** Returns a world in which the steps of the businesses' rules are disturbed. */
    Outside around(Outside world, Model model, Supplier<Instant> clock) {
        return only != null && only.isEmpty() ? world : new Disturbed(world, model, clock, null);
    }

    // The ids of runs depend on their times, which every disturbance changes.
    private String nameOf(RunRecord run) {
        return names.computeIfAbsent(run.id(), _ -> {
            var rule = run.rule() + (run.row() == null ? "" : "[" + run.row() + "]");
            return run.message().startsWith(Playthrough.MESSAGE)
                    ? rule + " for message " + run.message().substring(Playthrough.MESSAGE.length())
                    : "run " + runsOfRule.merge(rule + run.subject(), 1, Integer::sum) + " of " + rule + " about "
                            + run.subject();
        });
    }

    /** The world of one attempt, or without a run, that of the node. */
    private final class Disturbed implements Outside {
        private final Outside world;
        private final Model model;
        private final Supplier<Instant> clock;
        private final @Nullable RunRecord run;
        private String step = "";

        Disturbed(Outside world, Model model, Supplier<Instant> clock, @Nullable RunRecord run) {
            this.world = world;
            this.model = model;
            this.clock = clock;
            this.run = run;
        }

        @Override
        public Outside of(Ticket ticket) {
            return BusinessCode.isBuiltIn(ticket.run().rule())
                    ? world
                    : new Disturbed(world, model, clock, ticket.run());
        }

        @Override
        public Provisions provisions() {
            return world.provisions();
        }

        @Override
        public Duration readTime(Message overdue) {
            var name = "the overdue message " + overdue.type() + " about " + overdue.subject() + " is sent late";
            return happens(name, "overdue", 25) ? holdUp(name, clock.get()) : Duration.ZERO;
        }

        @Override
        public Precedent precedent(Consumer<Duration> wait) {
            return new Precedent() {
                @Override
                public void begins(int index, StepKind kind, String target, JsonNode request, String hash) {
                    step = "step " + index + " (" + (kind.word() + " " + target).strip() + ") of "
                            + nameOf(Objects.requireNonNull(run));
                    if (happens(step + " is slow", "slow", 5)) {
                        wait.accept(holdUp(step, clock.get()));
                    }
                }
            };
        }

        @Override
        public JsonNode call(Witness.Call call) throws Exception {
            if (fails(null)) {
                throw new IOException("a brief outage");
            }
            return world.call(call);
        }

        @Override
        public OwnCode.Ending execute(Witness.Call call, OwnCode code) {
            if (!fails(code.retry())) {
                return world.execute(call, code);
            }
            return code.executeInstead(() -> {
                throw new IOException("a brief outage");
            });
        }

        /** Fails a run once, and only if it is retried soon. */
        private boolean fails(@Nullable Retry ofStep) {
            if (run == null
                    || run.error() != null
                    || failedRuns.contains(run.id())
                    || !(model.ruleOf(run) instanceof RuleModel rule)) {
                return false;
            }
            var retry = Objects.requireNonNullElse(ofStep, rule.options().retry());
            if (retry.attempts() < 2
                    || retry.first().compareTo(BRIEF) > 0
                    || !happens(step + " fails once", "failure", 5)) {
                return false;
            }
            failedRuns.add(run.id());
            delay(clock.get(), retry.first());
            return true;
        }
    }
}

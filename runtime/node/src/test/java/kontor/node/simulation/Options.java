package kontor.node.simulation;

import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.seconds;

import java.util.function.Function;
import java.util.random.RandomGenerator;
import kontor.sdk.Lambdas.KeyFunction;
import kontor.sdk.Rate;
import kontor.sdk.Retry;
import kontor.sdk.Rule;

/** The options of a drawn rule. With {@code byKey}, it collects or is exclusive by the job's key. */
record Options(Turn turn, Collect collect, boolean byKey, Limit limit, int attempts, boolean timeout) {
    enum Turn {
        DEFAULT,
        PARALLEL,
        IN_ORDER,
        EXCLUSIVE
    }

    enum Collect {
        NOTHING,
        DEBOUNCE,
        BATCH
    }

    enum Limit {
        NONE,
        CONCURRENCY,
        CONCURRENCY_BY_KEY,
        THROTTLE,
        /** The release's concurrency limit for all rules that have this option. */
        SHARED
    }

    static Options ofListener(RandomGenerator random) {
        return new Options(
                Draw.oneOf(
                        random, Turn.DEFAULT, Turn.DEFAULT, Turn.DEFAULT, Turn.PARALLEL, Turn.IN_ORDER, Turn.EXCLUSIVE),
                Draw.oneOf(random, Collect.values()),
                random.nextBoolean(),
                limit(random),
                2 + random.nextInt(6),
                random.nextInt(8) == 0);
    }

    static Options ofAnswerer(RandomGenerator random) {
        return new Options(
                Draw.oneOf(random, Turn.DEFAULT, Turn.PARALLEL),
                Collect.NOTHING,
                false,
                random.nextBoolean() ? Limit.SHARED : limit(random),
                2 + random.nextInt(6),
                false);
    }

    private static Limit limit(RandomGenerator random) {
        return random.nextInt(3) == 0
                ? Draw.oneOf(random, Limit.NONE, Limit.SHARED)
                : Draw.oneOf(random, Limit.values());
    }

    Options withAnotherLimit(RandomGenerator random) {
        return new Options(turn, collect, byKey, limit(random), attempts, timeout);
    }

    /** Whether a run that is retried is still before the later ones of its subject and key. */
    boolean promisesOrder() {
        return turn == Turn.IN_ORDER || turn == Turn.EXCLUSIVE || (collect != Collect.NOTHING && turn != Turn.PARALLEL);
    }

    boolean takesTurnsByKey() {
        return byKey && (collect != Collect.NOTHING || turn == Turn.EXCLUSIVE);
    }

    boolean takesTurnsLike(Options other) {
        return turn == other.turn && collect == other.collect && byKey == other.byKey;
    }

    <P> Rule applyTo(Rule.On<P> rule, int sharedPermits, Function<P, Job> job) {
        KeyFunction<P> key = payload -> job.apply(payload).key();
        rule.retry(new Retry(attempts, seconds(20), minutes(10)));
        if (timeout) {
            rule.timeout(minutes(5));
        }
        return limited(collecting(taking(rule, key), key), sharedPermits, key);
    }

    private <P> Rule.On<P> taking(Rule.On<P> rule, KeyFunction<P> key) {
        return switch (turn) {
            case DEFAULT -> rule;
            case PARALLEL -> rule.parallel();
            case IN_ORDER -> rule.inOrder();
            case EXCLUSIVE -> byKey && collect == Collect.NOTHING ? rule.exclusive(key) : rule.exclusive();
        };
    }

    private <P> Rule.On<P> collecting(Rule.On<P> rule, KeyFunction<P> key) {
        return switch (collect) {
            case NOTHING -> rule;
            case DEBOUNCE -> byKey ? rule.debounce(seconds(10), key) : rule.debounce(seconds(10));
            case BATCH -> byKey ? rule.batch(3, seconds(30), key) : rule.batch(3, seconds(30));
        };
    }

    private <P> Rule.On<P> limited(Rule.On<P> rule, int sharedPermits, KeyFunction<P> key) {
        return switch (limit) {
            case NONE -> rule;
            case CONCURRENCY -> rule.concurrency(2).priority(payload -> "k0".equals(key.of(payload)) ? 1 : 0);
            case CONCURRENCY_BY_KEY -> rule.concurrency(1, key);
            case THROTTLE -> rule.throttle(new Rate(3, minutes(1)));
            case SHARED -> rule.concurrency(sharedPermits).shared("partner");
        };
    }
}

package kontor.node.simulation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.node.simulation.Step.Kind;

/**
 * One release of a drawn business.
 *
 * @param renamed whether two nouns, their components, a verb and a rule have their later names
 * @param sharedPermits the size of the limit that rules share
 * @param rules three rules that listen to events, then one that answers a command
 */
record Release(String id, boolean renamed, int sharedPermits, List<Script> rules) {
    /** The first names of the rules, which are also those of their verbs. */
    static final List<String> NAMES = List.of("first", "second", "third", "quote");

    static final int ANSWERER = 3;
    private static final int PASSED_TO = 2;
    private static final List<Kind> WRITES = List.of(Kind.TRANSACT, Kind.STAMP, Kind.TRANSACT, Kind.BOOK);

    /** A rule's options and body. */
    record Script(Options options, List<Step> steps) {
        boolean dropsStaleRetries() {
            return options.collect() == Options.Collect.DEBOUNCE
                    && steps.stream().noneMatch(step -> step.kind().suspends() || step.kind() == Kind.RESERVE);
        }

        /** Whether the runs of a subject and key reach this step in order. True for a step that it lacks. */
        boolean keepsOrderAt(String label) {
            return steps.stream().noneMatch(step -> step.label().equals(label))
                    || options.turn() == Options.Turn.EXCLUSIVE
                    || steps.stream()
                            .takeWhile(step -> !step.label().equals(label))
                            .noneMatch(step -> step.kind().suspends());
        }
    }

    /** Draws a business, and two edits of it. */
    static List<Release> draw(RandomGenerator random) {
        var rules = IntStream.range(0, NAMES.size())
                .mapToObj(rule -> script(rule, random))
                .toList();
        var first = new Release("r0", false, 1 + random.nextInt(2), rules);
        var second = first.edited("r1", random);
        return List.of(first, second, second.edited("r2", random));
    }

    private static Script script(int rule, RandomGenerator random) {
        var steps = new ArrayList<Step>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            steps.add(new Step(kind(rule, steps.size(), random), "s" + steps.size()));
        }
        // Without a call nothing would fail.
        steps.add(random.nextInt(steps.size() + 1), new Step(Kind.CALL, "s" + steps.size()));
        return new Script(options(rule, random), steps);
    }

    private static Options options(int rule, RandomGenerator random) {
        return rule == ANSWERER ? Options.ofAnswerer(random) : Options.ofListener(random);
    }

    private static Kind kind(int rule, int place, RandomGenerator random) {
        if (rule == ANSWERER) {
            var kind = Draw.oneOf(random, Kind.BOOK, Kind.RESERVE, Kind.LOOK_UP);
            return kind == Kind.BOOK ? WRITES.get(place % WRITES.size()) : kind;
        }
        var kind = Draw.oneOf(random, Arrays.copyOf(Kind.values(), Kind.ALL.ordinal()));
        // Without a draw of its own, so that the seeds of the planted faults keep their businesses.
        if (kind == Kind.EACH && place % 2 == 1) {
            return Kind.ALL;
        }
        if (kind == Kind.BOOK) {
            return WRITES.get((rule + place) % WRITES.size());
        }
        return kind == Kind.PASS_ON && rule == PASSED_TO ? Kind.ASK : kind;
    }

    private Release edited(String next, RandomGenerator random) {
        var edits = IntStream.range(0, rules.size())
                .mapToObj(rule -> edited(rule, next, random))
                .toList();
        return new Release(next, renamed || random.nextBoolean(), 1 + random.nextInt(2), edits);
    }

    private Script edited(int rule, String label, RandomGenerator random) {
        var options = rules.get(rule).options();
        var steps = new ArrayList<>(rules.get(rule).steps());
        switch (random.nextInt(6)) {
            case 0 -> steps.add(random.nextInt(steps.size() + 1), new Step(kind(rule, steps.size(), random), label));
            case 1 -> steps.remove(random.nextInt(steps.size()));
            case 2 -> options = options(rule, random);
            case 3 -> options = options.withAnotherLimit(random);
            default -> {
                // The rule stays as it is.
            }
        }
        return new Script(options, steps);
    }

    @Override
    public String toString() {
        return IntStream.range(0, rules.size())
                .mapToObj(rule -> "  " + NAMES.get(rule) + " " + rules.get(rule).steps() + " "
                        + rules.get(rule).options())
                .collect(Collectors.joining(
                        "\n",
                        "release " + id + (renamed ? ", renamed" : "") + ", sharing " + sharedPermits + "\n",
                        ""));
    }
}

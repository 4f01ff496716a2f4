package kontor.testrunner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The arguments from {@code ./kontor test}, which has already translated the user's options.
 *
 * @param modules the folders of the modules that were built
 * @param properties the {@code -D} options, which the tests see as system properties
 */
record Options(Scope scope, List<String> modules, Map<String, String> properties) {
    static final String EXPLORE = "kontor.test.explore";

    private static final Pattern TIME = Pattern.compile("(?i)(?=.*[1-9])(\\d{1,4}h)?(\\d{1,5}m)?(\\d{1,6}s)?");

    enum Scope {
        DEFAULT,
        INTEGRATION,
        ALL,
        FAILED;

        boolean includes(Group group) {
            return switch (this) {
                case DEFAULT -> !group.isIntegration();
                case INTEGRATION -> group.isIntegration();
                case ALL, FAILED -> true;
            };
        }
    }

    /** Reads a scope, followed by modules and properties in any order. */
    static Options parse(List<String> arguments) {
        var modules = new ArrayList<String>();
        var properties = new TreeMap<String, String>();
        for (var argument : arguments.subList(1, arguments.size())) {
            if (argument.startsWith("-D")) {
                var parts = argument.substring(2).split("=", 2);
                properties.put(parts[0], parts.length > 1 ? parts[1] : "true");
            } else {
                modules.add(argument);
            }
        }
        return new Options(Scope.valueOf(arguments.getFirst().toUpperCase(Locale.ROOT)), modules, properties);
    }

    static Duration duration(String option, String given) {
        var text = given.replace(" ", "").replace("min", "m");
        if (!TIME.matcher(text).matches()) {
            throw new Refusal(
                    option + " is \"" + given + "\". Expected a time with its unit, such as 90s, 20m or 1h30m.");
        }
        return Duration.parse("PT" + text);
    }

    /** The time for which to play new seeds, if this run explores. */
    Optional<Duration> exploration() {
        var time = Optional.ofNullable(properties.get(EXPLORE)).map(given -> duration("--explore", given));
        if (time.isPresent() && (properties.containsKey(Play.SEED) || properties.containsKey("kontor.seeds"))) {
            throw new Refusal(
                    "--explore draws its own seeds. Leave out either that option, or -Dkontor.seed and -Dkontor.seeds.");
        }
        return time;
    }

    Partition partition() {
        return Partition.parse(properties.getOrDefault("kontor.test.partition", "1/1"));
    }

    boolean savesTimes() {
        return properties.containsKey(SaveTimes.PROPERTY);
    }

    /** Whether the classes run whole and with their usual seeds and sizes, so that their times are worth keeping. */
    boolean measures() {
        var unusual = new TreeMap<>(properties);
        unusual.remove(Tier.SIZES);
        return scope != Scope.FAILED
                && selection().isEverything()
                && FailedClasses.asText(unusual).isEmpty();
    }

    boolean ignoresFailures() {
        return "true".equals(properties.get("maven.test.failure.ignore"));
    }

    boolean allowsNoTests() {
        return "false".equals(properties.get("surefire.failIfNoSpecifiedTests"))
                || "false".equals(properties.get("failsafe.failIfNoSpecifiedTests"));
    }

    Selection selection() {
        return new Selection(properties::get);
    }

    /** How many test classes run at a time. Many tests wait for a disk or a timer, so there are more than cores; simulators do not. */
    int slots() {
        var given = properties.get("kontor.test.slots");
        if (given == null) {
            int cores = Runtime.getRuntime().availableProcessors();
            return Math.min(exploration().isPresent() ? cores : cores + 3, 8);
        }
        if (!given.matches("[1-9]\\d{0,2}")) {
            throw new Refusal("-Dkontor.test.slots is \"" + given + "\". Expected a number from 1 to 999.");
        }
        return Integer.parseInt(given);
    }
}

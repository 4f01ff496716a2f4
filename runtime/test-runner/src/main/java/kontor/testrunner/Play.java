package kontor.testrunner;

import java.util.Map;
import java.util.stream.Collectors;

/** One execution of a test with one seed. In an exploration, its text stands for the class in results and activities. */
record Play(String className, String method, long seed) {
    static final String SEED = "kontor.seed";

    String toText() {
        return className + " " + method + " " + seed;
    }

    static Play fromText(String text) {
        var fields = text.split(" ", -1);
        return new Play(fields[0], fields[1], Long.parseLong(fields[2]));
    }

    /** The command that repeats it, with those of the run's properties that can change its result. */
    String command(Map<String, String> properties) {
        return "./kontor test '%s#%s' -D%s=%d".formatted(className, method, SEED, seed)
                + FailedClasses.asText(properties)
                        .lines()
                        .map(property -> " '-D" + property.replace("'", "'\\''") + "'")
                        .collect(Collectors.joining());
    }
}

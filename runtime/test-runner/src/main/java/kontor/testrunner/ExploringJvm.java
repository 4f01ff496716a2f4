package kontor.testrunner;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The main class of a JVM that plays new seeds. It runs one test with one seed at a time, exactly as the command does
 * that repeats a failure. Its arguments are those of {@link TestJvm}.
 */
final class ExploringJvm {
    /** The property with the time after which no seed is started, in milliseconds since 1970. */
    static final String UNTIL = "kontor.test.until";

    /** Further failures of one test most likely have the same cause. */
    private static final int FAILURES_OF_A_TEST = 3;

    /** A test that is skipped this often in a row is disabled, and not just unfit for some seeds. */
    private static final int SKIPS_OF_A_TEST = 50;

    private static final class Candidate {
        final TestIdentifier test;
        final Duration ownTimeout;
        final int weight;
        long weightedNanos;
        int failures;
        int skipsInARow;

        Candidate(TestIdentifier test) {
            this.test = test;
            this.ownTimeout = ActivityRecorder.ownTimeout(test);
            this.weight = Exploration.weight(
                    test.getTags().stream().map(TestTag::getName).toList());
        }
    }

    private final Launcher launcher = LauncherFactory.create();
    private final List<Candidate> candidates = new ArrayList<>();
    private final PrintWriter results;
    private final PrintWriter activities;

    private ExploringJvm(PrintWriter results, PrintWriter activities) {
        this.results = results;
        this.activities = activities;
    }

    static void main(String[] arguments) {
        TestJvm.exitAfter(arguments, ExploringJvm::run);
    }

    private static boolean run(Path folder, List<String> classes) throws IOException {
        try (var results = TestJvm.writer(folder, TestJvm.RESULTS);
                var activities = TestJvm.writer(folder, TestJvm.ACTIVITIES)) {
            new ExploringJvm(results, activities).explore(classes, Long.getLong(UNTIL, 0));
            return true;
        }
    }

    private void explore(List<String> classes, long until) {
        var plan = launcher.discover(
                TestJvm.request(DiscoverySelectors.selectClassesByName(classes)).build());
        plan.getRoots().stream()
                .flatMap(engine -> plan.getDescendants(engine).stream())
                .filter(test -> plan.getChildren(test).isEmpty())
                .forEach(test -> candidates.add(new Candidate(test)));
        // A search that is too short for all tests should not always omit the same ones.
        Collections.shuffle(candidates);
        do {
            play(Collections.min(candidates, Comparator.comparingLong(candidate -> candidate.weightedNanos)));
        } while (!candidates.isEmpty() && System.currentTimeMillis() < until);
    }

    private void play(Candidate candidate) {
        var test = candidate.test;
        var play = new Play(
                Discovery.className(test),
                methodOf(test),
                ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
        activities.println(new Activity(play.toText(), play.className(), play.method(), candidate.ownTimeout).toLine());
        long began = System.nanoTime();
        var result = execute(test, play);
        results.println(result.toLine());
        candidate.weightedNanos += (System.nanoTime() - began) / candidate.weight;
        candidate.failures += result.hasFailed() ? 1 : 0;
        candidate.skipsInARow = result.hasFailed() || result.passed() > 0 ? 0 : candidate.skipsInARow + 1;
        if (candidate.failures == FAILURES_OF_A_TEST || candidate.skipsInARow == SKIPS_OF_A_TEST) {
            candidates.remove(candidate);
        }
    }

    private ClassResult execute(TestIdentifier test, Play play) {
        System.setProperty(Play.SEED, Long.toString(play.seed()));
        var ended = new ArrayList<ClassResult>();
        var recorder = new ResultRecorder(ended::add);
        launcher.execute(
                TestJvm.request(List.of(DiscoverySelectors.selectUniqueId(test.getUniqueIdObject())))
                        .build(),
                recorder);
        if (recorder.engineFailed() || ended.size() != 1) {
            throw new IllegalStateException("JUnit has failed outside the class of " + play.toText());
        }
        var result = ended.getFirst();
        return new ClassResult(play.toText(), result.time(), result.passed(), result.failures(), result.skipped());
    }

    /** The methods of a parameterized class are not known before it runs. */
    private static String methodOf(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof MethodSource method ? method.getMethodName() : "*";
    }
}

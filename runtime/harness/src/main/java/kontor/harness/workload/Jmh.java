package kontor.harness.workload;

import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.harness.report.Table;
import kontor.harness.system.BenchException;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.runner.NoBenchmarksException;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/** {@code jmh}: the benchmarks of {@code kontor.harness.micro}, each in a JVM of its own, on the kernel of these sources. */
final class Jmh {
    // One small piece is compiled long before a whole node.
    private static final double LONGEST_WARM_UP = 10;
    private static final double LONGEST_ROUND = 3;

    private Jmh() {}

    static void run(Session session, Table table) {
        var options = session.options;
        var flags = Stream.concat(
                Stream.of("@" + session.sources.root().resolve("runtime/dist/src/lib/java.options")),
                Session.flags(options.jvm).stream());
        var settings = new OptionsBuilder()
                .include(options.filter.pattern())
                .mode(Mode.AverageTime)
                .timeUnit(TimeUnit.MICROSECONDS)
                .forks(1)
                .jvmArgs(flags.toArray(String[]::new))
                .warmupIterations((int) Math.ceil(Math.min(options.warmUp(), LONGEST_WARM_UP)))
                .warmupTime(TimeValue.seconds(1))
                .measurementIterations(options.rounds())
                .measurementTime(TimeValue.microseconds((long) (Math.min(options.seconds, LONGEST_ROUND) * 1e6)))
                .addProfiler(GCProfiler.class)
                .shouldFailOnError(true)
                .build();
        try {
            var progress = OutputFormatFactory.createFormatInstance(System.err, VerboseMode.NORMAL);
            for (var result : new Runner(settings, progress).run()) {
                var name = result.getParams().getBenchmark().replaceAll(".*\\.(\\w+)Benchmark\\.", "$1.");
                for (var round : result.getAggregatedResult().getIterationResults()) {
                    var allocated = round.getSecondaryResults().get("gc.alloc.rate.norm");
                    var sample = new Sample()
                            .with(Figure.CALL, round.getPrimaryResult().getScore())
                            .with(Figure.ALLOCATED, allocated == null ? Double.NaN : allocated.getScore() / 1024);
                    table.add(name, "kontor", sample);
                }
            }
        } catch (NoBenchmarksException e) {
            throw BenchException.missing("no JMH benchmark matches '" + options.filter
                    + "'; their names begin with Admission, Entity, Json, Shard or Where");
        } catch (RunnerException e) {
            throw BenchException.failed("a JMH benchmark has failed", e);
        }
    }
}

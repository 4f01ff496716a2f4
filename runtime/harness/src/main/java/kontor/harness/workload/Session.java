package kontor.harness.workload;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import kontor.harness.contender.Build;
import kontor.harness.contender.Postgres;
import kontor.harness.contender.Restate;
import kontor.harness.contender.Sources;
import kontor.harness.contender.Temporal;
import kontor.harness.report.Plot;
import kontor.harness.report.Report;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.BenchException;
import kontor.harness.system.Folders;
import kontor.harness.system.Scratch;

/** One call of the command, with everything that its workloads share. */
public final class Session implements AutoCloseable {
    /** The name of the build that is measured. Its contenders' names begin with it. */
    static final String MEASURED = "kontor";

    final Sources sources;
    final Options options;
    final Report report;
    final Scratch scratch;
    private final List<Build> builds = new ArrayList<>();

    /** Installs and builds the peers that are asked for, so that a missing one is reported before anything is measured. */
    public Session(Sources sources, Options options, Report report) {
        this.sources = sources;
        this.options = options;
        this.report = report;
        if (options.peers.contains(Options.Peer.POSTGRES)) {
            Postgres.prepare(sources, "postgres", report::progress);
        }
        if (options.peers.contains(Options.Peer.DBOS)) {
            Postgres.prepare(sources, "dbos", report::progress);
        }
        if (options.peers.contains(Options.Peer.TEMPORAL)) {
            Temporal.prepare(sources, report::progress);
        }
        if (options.peers.contains(Options.Peer.RESTATE)) {
            Restate.prepare(sources, report::progress);
        }
        scratch = new Scratch(options.data, options.keep);
        report.progress("data and logs are in " + scratch.root() + (options.keep ? "" : ", until the end"));
        report.settings("machine", machine());
        report.settings(
                "method",
                "medians of rounds of " + Text.number(options.seconds) + " s, after "
                        + (options.warmsUpUntilQuiet()
                                ? "the default warm-up"
                                : Text.number(options.warmUp()) + " s of warm-up"));
    }

    private static String machine() {
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        return Text.count(system.getAvailableProcessors(), "core") + ", "
                + Math.round(system.getTotalMemorySize() / (double) (1 << 30)) + " GiB, " + system.getName() + " "
                + system.getArch() + ", Java " + Runtime.version();
    }

    /** Runs a workload, and prints its figures: also those that were taken before a failure. */
    public void run(Workload workload) {
        var table = new Table(workload.toString());
        report.progress(workload.toString());
        try {
            workload.body.accept(this, table);
        } finally {
            report.print(table);
        }
    }

    /** The build that is measured, and the one that it is compared with. */
    List<Build> builds() {
        if (builds.isEmpty()) {
            var first = options.kontor == null ? sources.nodeJar() : options.kontor;
            var measured = build(MEASURED, first, options.jvm);
            builds.add(options.editions ? measured.inSecondEdition() : measured);
            if (options.hasSecondBuild()) {
                var flags = options.againstJvm.isEmpty() ? options.jvm : options.againstJvm;
                builds.add(build("against", Objects.requireNonNullElse(options.against, first), flags));
            }
        }
        return builds;
    }

    /** The jars of an example for all builds. An older installation may not run today's, so its own are taken. */
    List<Path> example(String name) {
        return List.of(exampleJar("vocabulary"), exampleJar(name));
    }

    private Path exampleJar(String name) {
        var folder = builds().getLast().origin().resolve("business-examples/" + name);
        return Files.isDirectory(folder)
                ? Folders.tree(folder).stream()
                        .filter(file -> file.toString().endsWith(".jar"))
                        .findFirst()
                        .orElseThrow(() -> BenchException.missing(folder + " has no jar"))
                : sources.example(name);
    }

    /** A jar that makes a node load a business which the benchmarks' jar contains and does not list. */
    Path jarThatLists(String business) {
        var jar = scratch.folder("listing").resolve(business + ".jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry("META-INF/services/kontor.sdk.Business"));
            out.write(("kontor.bench." + business + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return jar;
    }

    private Build build(String name, Path origin, List<String> jvm) {
        var build =
                Build.copy(name, origin.toAbsolutePath(), flags(jvm), sources, scratch.folder(name + "-installation"));
        return options.cache ? withCache(build) : build;
    }

    /** The single flags in options that may each hold several. */
    static List<String> flags(List<String> options) {
        return options.stream()
                .flatMap(option -> Stream.of(option.split("\\s+", -1)))
                .filter(flag -> !flag.isEmpty())
                .toList();
    }

    Build withCache(Build build) {
        if (!build.cached()) {
            report.progress("training the start-up cache of " + build.name());
        }
        return build.withCache(sources);
    }

    void write(String name, Plot plot) {
        write(name, plot.svg());
    }

    void write(String name, String svg) {
        var folder = Objects.requireNonNullElse(options.plots, sources.root().resolve("target/bench"));
        report.plot(Folders.write(Folders.create(folder).resolve(name + ".svg"), svg));
    }

    /** The builds with the heap that the targets for a million allow. */
    List<Build> buildsWithLimitedHeap() {
        return builds().stream().map(build -> build.withDefaults("-Xmx1g")).toList();
    }

    @Override
    public void close() {
        scratch.close();
    }
}

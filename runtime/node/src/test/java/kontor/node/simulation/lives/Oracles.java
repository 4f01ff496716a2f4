package kontor.node.simulation.lives;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import kontor.kernel.run.RunState;
import kontor.node.Businesses;
import kontor.node.release.Candidate;
import kontor.node.simulation.ScratchFolder;

/**
 * Judges the lives of a plot.
 *
 * @param pruned the performance with all releases and the plot's retention
 * @param unpruned the same with unlimited retention
 * @param alone the performance of each release alone
 */
record Oracles(Plot plot, Performance pruned, Performance unpruned, List<Performance> alone) {
    /** An objection has its topic in capitals. That to a removed field does not count, because {@code --dropping} silences it. */
    private static final Pattern OBJECTION = Pattern.compile("^[A-Z]+ (?!.*is gone, and its values)");

    enum Fault {
        RETENTION_CHANGES_A_RUN,
        EFFECTS_OF_NO_RELEASE,
        STOP_WITHOUT_WARNING
    }

    /** A life that went wrong: in one line, and with its program, edits and effects. */
    record Finding(String summary, String story) {}

    static Oracles play(Plot plot) throws IOException {
        try (var scratch = ScratchFolder.create()) {
            var folder = scratch.path();
            var loaded = IntStream.range(0, Plot.RELEASES)
                    .mapToObj(release -> plot.load(release, folder))
                    .toList();
            try {
                var releases = loaded.stream().map(Candidate::new).toList();
                var alone = IntStream.range(0, Plot.RELEASES)
                        .mapToObj(release -> Performance.ofOne(
                                plot, release, releases.get(release).code().model()))
                        .toList();
                return new Oracles(
                        plot,
                        Performance.ofAll(plot, releases, plot.retention(), folder.resolve("pruned")),
                        Performance.ofAll(plot, releases, null, folder.resolve("unpruned")),
                        alone);
            } finally {
                loaded.forEach(Businesses::unload);
            }
        }
    }

    List<Finding> findings() {
        var findings = new ArrayList<Finding>();
        for (var life : plot.lives()) {
            judge(life, life.id())
                    .or(() -> judge(life, life.id() + Performance.DUE))
                    .ifPresent(findings::add);
        }
        return findings;
    }

    private Optional<Finding> judge(Life life, String run) {
        assertThat(expected(life, run))
                .as(() -> "each release alone completes\n" + story(life, run))
                .allMatch(fate -> fate.stop() == null);
        var edits = life.product().edits().subList(life.firstRelease() + 1, Plot.RELEASES);
        return faultOfEdits(unpruned, life, run)
                .or(() -> ignoresRetention(life, run, edits)
                        ? Optional.empty()
                        : Optional.of(Fault.RETENTION_CHANGES_A_RUN))
                .map(fault -> new Finding(
                        "%s %s %s %s".formatted(fault, run, life.product().place(), edits), story(life, run)));
    }

    private boolean ignoresRetention(Life life, String run, List<List<Edit>> edits) {
        // No release could know that a later one would wait for a message. If that is gone, the run may stay where it
        // would have moved.
        if (edits.contains(List.of(Edit.APPEND_WAIT))) {
            return faultOfEdits(pruned, life, run).isEmpty();
        }
        var one = pruned.fate(run);
        var other = unpruned.fate(run);
        return one.stop() != null && other.stop() != null ? one.effects().equals(other.effects()) : one.equals(other);
    }

    private Optional<Fault> faultOfEdits(Performance performance, Life life, String run) {
        var fate = performance.fate(run);
        var stop = fate.stop();
        if (run.endsWith(Performance.DUE)
                && !performance.fate(life.id()).effects().contains("sent")) {
            return Optional.empty();
        }
        if (expected(life, run).stream().noneMatch(other -> agrees(life, fate, other))) {
            return Optional.of(Fault.EFFECTS_OF_NO_RELEASE);
        }
        if (stop == null) {
            return Optional.empty();
        }
        boolean isVisible = stop.state() == RunState.BLOCKED || stop.state() == RunState.FAILED;
        boolean isForeseeable = !life.outgrowsItsTypes() && !performance.wasUnsentAtCheck(run);
        return isVisible && (!isForeseeable || stop.checks().stream().anyMatch(OBJECTION.asPredicate()))
                ? Optional.empty()
                : Optional.of(Fault.STOP_WITHOUT_WARNING);
    }

    private List<Performance.Fate> expected(Life life, String run) {
        return alone.stream()
                .skip(life.firstRelease())
                .map(one -> one.fate(run))
                .toList();
    }

    /** A release must leave the fields that it does not know as the customer wrote them. */
    private static boolean agrees(Life life, Performance.Fate fate, Performance.Fate expected) {
        if (fate.stop() != null) {
            return Collections.indexOfSubList(expected.effects(), fate.effects()) == 0;
        }
        return fate.effects().equals(expected.effects())
                && fate.letter().equals(expected.letter())
                && fate.row().entrySet().stream()
                        .allMatch(field -> field.getValue()
                                .equals(expected.row().getOrDefault(field.getKey(), life.lastValue(field.getKey()))));
    }

    private String story(Life life, String run) {
        var text = new StringBuilder("%sdays: %s\nlife of %s\n".formatted(life.product(), plot.days(), life));
        unpruned.checks(life).forEach(line -> text.append("check: " + line + "\n"));
        for (int release = life.firstRelease(); release < Plot.RELEASES; release++) {
            text.append("release %d alone:    %s\n"
                    .formatted(release, alone.get(release).fate(run)));
        }
        return text
                + "without pruning:    %s\nretaining %2d days:  %s\n"
                        .formatted(unpruned.fate(run), plot.retention().toDays(), pruned.fate(run));
    }
}

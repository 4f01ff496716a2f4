package kontor.store.embedded.backup;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Reads every item that a restore to any moment could need, and the claims. */
final class Audit {
    private final Catalog catalog;
    private final Consumer<String> progress;
    private final Set<String> faults = new LinkedHashSet<>();

    @FunctionalInterface
    private interface Check {
        void run() throws IOException;
    }

    private Audit(Catalog catalog, Consumer<String> progress) {
        this.catalog = catalog;
        this.progress = progress;
    }

    /** Returns the faults. A running node drops old items meanwhile, so only those count that a second reading finds. */
    static List<String> of(Catalog catalog, Consumer<String> progress) throws IOException {
        var first = new Audit(catalog, progress).run();
        return first.isEmpty() ? first : new Audit(catalog, progress).run();
    }

    private List<String> run() throws IOException {
        check(() -> {
            var all = Recording.all(catalog);
            var writers = catalog.writers();
            long last = Math.max(all.getFirst().head().writer().number(), writers.isEmpty() ? 0 : writers.getLast());
            for (long writer = all.getLast().timeline().number(); writer <= last; writer++) {
                var name = Catalog.claimName(writer);
                check(() -> catalog.read(name));
            }
            long lost = all.getLast().timeline().previous();
            if (lost >= Math.max(1, all.getFirst().head().retained().floor())) {
                check(() -> catalog.read(Catalog.headName(lost)));
            }
            for (var recording : all) {
                timeline(recording);
            }
        });
        return List.copyOf(faults);
    }

    private void timeline(Recording recording) throws IOException {
        var label = "checking timeline " + recording.timeline().number();
        for (var base : recording.bases()) {
            check(() -> new Pieces(catalog, recording.timeline()).ofBase(base, _ -> {
                progress.accept(label + ": the base of " + Micros.instant(base.time()));
                return true;
            }));
        }
        // After damage, the log is of use again from the next base on.
        for (var base : recording.bases()) {
            if (check(() -> new LogWalk(catalog, recording, base.position()).run((change, _) -> {
                progress.accept(label + ": change " + change.position());
                return true;
            }))) {
                break;
            }
        }
        var headless = recording.headless();
        if (headless != null) {
            faults.add(headless.text());
        }
    }

    private boolean check(Check check) throws IOException {
        try {
            check.run();
            return true;
        } catch (Damage e) {
            faults.add(e.text());
            return false;
        }
    }
}

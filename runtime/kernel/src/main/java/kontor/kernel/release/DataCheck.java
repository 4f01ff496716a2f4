package kontor.kernel.release;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import kontor.kernel.model.Lineage;
import kontor.kernel.model.Misfits;
import kontor.kernel.model.Misfits.Misfit;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.release.ChangeReport.Data;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Reads the rows of the nouns that a release changes, and counts those that the release could not read unchanged. */
public final class DataCheck {
    /** The limit on distinct problems reported for one noun. A string that became an enum has one for each value. */
    private static final int MAX_PROBLEMS = 50;

    /**
     * The number of rows read for each noun if the store does not know its last release, so that any noun may have
     * changed.
     */
    private static final int SAMPLE = 100_000;

    private final Model model;
    private final Inventory store;
    private final Consumer<String> progress;
    private final @Nullable Manifest before;
    private final List<Data> problems = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final Set<String> unfilled = new TreeSet<>();
    private final Lineage lineage;

    /** Checks a model that knows the store's lineage. Refused with KON-1115 if it uses two names of one thing. */
    public DataCheck(Model model, Inventory store, Consumer<String> progress) {
        this.model = model;
        this.store = store;
        this.progress = progress;
        this.lineage = model.lineage();
        this.before = store.catalog()
                .newest()
                .map(release -> store.manifest(release.id()))
                .orElse(null);
        lineage.refuseAmbiguity(model);
        var stored = store.nouns();
        stored.forEach(name -> table(name, stored));
        stored.forEach(this::constraints);
    }

    public List<Data> problems() {
        return problems;
    }

    /**
     * Returns the nouns whose rows must be rebuilt, because of a new primitive or of a removed field that returns with
     * a default.
     */
    public Set<String> unfilled() {
        return unfilled;
    }

    List<String> notes() {
        return notes;
    }

    /** Refuses (KON-1119) a release that could not read the rows. */
    public void refuseUnreadable() {
        var refused = problems.stream().filter(Data::refused).map(Data::line).toList();
        if (!refused.isEmpty()) {
            throw new KontorException(
                    Code.UNREADABLE_ROWS,
                    "this release cannot read what is stored, and nothing was changed. " + String.join(". ", refused));
        }
    }

    private void table(String name, List<String> stored) {
        var noun = model.noun(name);
        var types = before == null ? null : Manifest.under(lineage.part(name).names(), before.nouns());
        if (noun == null) {
            if (before == null || types != null) {
                reportNoun(
                        name,
                        "is gone, and its rows are out of reach until it is back; if it was renamed, say @Was",
                        false);
            }
        } else if (noun.names().stream().takeWhile(other -> !other.equals(name)).anyMatch(stored::contains)) {
            reportNoun(
                    name,
                    "has a table in addition to that of its earlier name: remove the @Was, and move the rows with export and import",
                    true);
        } else if (!noun.shape().isBuiltIn() && (types == null || hasChanged(noun, types))) {
            scan(name, noun, types);
        }
    }

    private void constraints(String table) {
        var noun = model.noun(table);
        if (noun != null && !noun.shape().isBuiltIn()) {
            var check = new ConstraintCheck(noun, before, () -> store.rows(table));
            problems.addAll(check.problems());
            if (check.needsRebuild(store)) {
                unfilled.add(noun.name());
            }
        }
    }

    private void reportNoun(String noun, String problem, boolean refused) {
        long rows = store.rows(noun).count();
        if (rows > 0) {
            problems.add(new Data(noun, null, problem, rows, refused));
        }
    }

    private boolean hasChanged(NounModel noun, Map<String, String> types) {
        return (before != null && before.lacksFormsOf(noun))
                || types.keySet().stream().anyMatch(name -> noun.field(name) == null)
                || noun.fields().stream()
                        .anyMatch(field -> !Manifest.type(field).equals(Manifest.under(field.names(), types)));
    }

    private void scan(String table, NounModel noun, @Nullable Map<String, String> types) {
        var counts = new LinkedHashMap<Misfit, Long>();
        var filled = new TreeMap<String, Long>();
        var columns = new HashSet<String>();
        var read = new AtomicLong();
        store.rows(table).limit(before == null ? SAMPLE : Long.MAX_VALUE).forEach(row -> {
            progress.accept(ChangeReport.count(read.incrementAndGet(), "row") + " of " + noun.name());
            row.fieldNames().forEachRemaining(columns::add);
            for (var misfit : new LinkedHashSet<>(Misfits.of(noun.shape(), row))) {
                if (counts.containsKey(misfit) || (counts.size() < MAX_PROBLEMS && isReported(noun, misfit, types))) {
                    counts.merge(misfit, 1L, Long::sum);
                }
            }
            for (var field : noun.fields()) {
                if (field.evolution().backfill() != null
                        && field.names().stream().noneMatch(field.required() ? row::hasNonNull : row::has)) {
                    filled.merge(field.name(), 1L, Long::sum);
                }
            }
        });
        if (types != null
                && noun.fields().stream()
                        .anyMatch(field -> field.evolution().backfill() != null
                                && Manifest.under(field.names(), types) == null
                                && field.names().stream().anyMatch(columns::contains))) {
            unfilled.add(noun.name());
        }
        filled.forEach(
                (field, rows) -> notes.add(new Data(noun.name(), field, "gets its default", rows, false).line()));
        counts.forEach((misfit, rows) -> report(noun, misfit, rows, columns, isNew(noun, misfit, types)));
    }

    // Earlier versions stored malformed values. They stop no deployment, but somebody must correct them.
    private boolean isReported(NounModel noun, Misfit misfit, @Nullable Map<String, String> types) {
        return misfit.kind() == Misfits.Kind.MALFORMED || isNew(noun, misfit, types);
    }

    /** Whether this release introduces a misfit. One that the previous release also had is no reason to refuse. */
    private boolean isNew(NounModel noun, Misfit misfit, @Nullable Map<String, String> types) {
        if (types == null) {
            return true;
        }
        var path = List.of(misfit.path().split("\\.", -1));
        var type =
                Manifest.under(lineage.part(noun.name()).part(path.getFirst()).names(), types);
        if (misfit.kind() == Misfits.Kind.GONE) {
            return type != null && (path.size() == 1 || type.contains(path.getLast() + "="));
        }
        if ((misfit.kind() == Misfits.Kind.MISSING || misfit.kind() == Misfits.Kind.ZERO) && path.size() == 1) {
            // If the field was already required, the history has a value and the column just has not been filled yet.
            return type == null || Manifest.isOptional(type);
        }
        return !Manifest.type(Objects.requireNonNull(noun.field(path.getFirst())))
                .equals(type);
    }

    private void report(NounModel noun, Misfit misfit, long rows, Set<String> columns, boolean isNew) {
        var field = noun.field(misfit.path());
        // Rows that predate retained releases may have had this misfit for a long time: only a new column is certainly
        // due to this release.
        var isCausedByRelease =
                before != null || (field != null && field.names().stream().noneMatch(columns::contains));
        var data = new Data(
                noun.name(),
                lastName(noun, misfit.path()),
                misfit.problem(),
                rows,
                misfit.kind() != Misfits.Kind.GONE && isNew && isCausedByRelease);
        if (misfit.kind() != Misfits.Kind.ZERO) {
            problems.add(data);
            return;
        }
        notes.add(data.line());
        if (field != null) {
            unfilled.add(noun.name());
        }
    }

    /** A column keeps its first name, but people know the latest one. */
    private String lastName(NounModel noun, String path) {
        return noun.field(path) == null
                ? lineage.part(noun.name()).part(path).names().getLast()
                : path;
    }
}

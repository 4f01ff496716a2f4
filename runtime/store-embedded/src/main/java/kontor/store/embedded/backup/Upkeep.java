package kontor.store.embedded.backup;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import kontor.store.embedded.backup.BackupHealth.Job;
import kontor.store.place.Place;

/**
 * Takes new bases, merges the log, and drops what the retention allows. An item is deleted only after a head without it is in the place, so
 * that a crash never leaves a head that names something missing. One thread calls {@link #run}.
 */
final class Upkeep {
    private static final Duration BASE_PERIOD = Duration.ofDays(1);
    /** A log behind the base that is larger than this and than the base would make a restore slow. */
    private static final long LONG_LOG_BYTES = 512L << 20;

    private final Recorder recorder;
    private final Catalog catalog;
    private final Shipper shipper;
    private final BaseCopier copier;
    private final BackupHealth health;
    private final Runnable shipSoon;

    /** The names of bases that were read and found damaged. */
    private final Set<String> damaged = new HashSet<>();

    Upkeep(
            Recorder recorder,
            Catalog catalog,
            Shipper shipper,
            BaseCopier copier,
            BackupHealth health,
            Runnable shipSoon) {
        this.health = health;
        this.shipSoon = shipSoon;
        this.recorder = recorder;
        this.catalog = catalog;
        this.shipper = shipper;
        this.copier = copier;
    }

    /** Does what is due. Returns false if it must be called again soon, after the next head. */
    boolean run(Head head) throws IOException, SQLException {
        if (!shipper.retained(head).equals(head.retained())) {
            return false;
        }
        // A deposed writer would take its successor's items for leftovers.
        if (catalog.isSucceeded(head.writer())) {
            return true;
        }
        var bases = new ArrayList<>(head.retained().bases());
        if (bases.isEmpty() || tidy(head)) {
            // The tables follow the log, and a base must not lie before the timeline or before a damaged piece.
            var base = copier.send(head.timeline(), head.end().position());
            if (base == null) {
                return false;
            }
            // A base that was lost is sent again under its name, if nothing has changed.
            if (bases.remove(base)) {
                health.succeeded(Job.REPAIR);
            } else if (!bases.isEmpty()
                    && !catalog.bases(head.timeline().number()).contains(bases.getLast())) {
                bases.removeLast();
            }
            bases.add(base);
        }
        var retained = retain(head, bases);
        if (retained.equals(head.retained())) {
            return true;
        }
        shipper.retain(head.timeline(), retained);
        shipSoon.run();
        return false;
    }

    /** Deletes and merges. Returns whether a new base is needed. */
    private boolean tidy(Head head) throws IOException {
        dropTimelines(head.retained().floor());
        long baseBytes = dropBases(head);
        var log = dropLog(head);
        var newest = head.retained().bases().getLast();
        var behind =
                log.stream().filter(item -> item.last() > newest.position()).toList();
        var isBroken = baseBytes == 0
                || hasGap(behind, newest.position(), head.end().position())
                || hasCutItem(head, baseBytes, behind);
        for (var group : Merging.groups(log)) {
            try {
                Merging.merge(catalog, head.timeline(), group);
            } catch (Damage e) {
                isBroken |= group.getLast().last() > newest.position();
            }
        }
        if (isBroken) {
            health.failed(
                    Job.REPAIR,
                    new Damage(
                            Catalog.folder(head.timeline().number()),
                            "has lost its base or a part of its log, and gets a new base"));
        } else {
            health.succeeded(Job.REPAIR);
        }
        long period = Math.min(micros(BASE_PERIOD), micros(recorder.target.retention()) / 2);
        return isBroken
                || (!behind.isEmpty() && Micros.now(recorder.clock) - newest.time() >= period)
                || behind.stream().mapToLong(LogItem::size).sum() > Math.max(LONG_LOG_BYTES, baseBytes);
    }

    private boolean hasCutItem(Head head, long baseBytes, List<LogItem> behind) {
        var listed = new HashMap<String, Long>();
        listed.put(
                Catalog.baseName(
                        head.timeline().number(), head.retained().bases().getLast()),
                baseBytes);
        behind.forEach(item -> listed.put(item.name(), item.size()));
        recorder.sizes.keepOnly(listed.keySet());
        return listed.entrySet().stream().anyMatch(item -> recorder.sizes.isCut(item.getKey(), item.getValue()));
    }

    private static boolean hasGap(List<LogItem> items, long from, long to) {
        long reached = from;
        for (var item : items) {
            if (item.first() > reached + 1) {
                return true;
            }
            reached = item.last();
        }
        return reached < to;
    }

    private void dropTimelines(long floor) {
        for (long timeline : catalog.timelines()) {
            if (timeline < floor) {
                catalog.place()
                        .list(Catalog.folder(timeline))
                        .forEach(item -> catalog.place().delete(item.name()));
                catalog.place().delete(Catalog.headName(timeline));
            }
        }
    }

    /** Returns the size of the newest base, or 0 if it is missing. */
    private long dropBases(Head head) {
        long timeline = head.timeline().number();
        var names = head.retained().bases().stream()
                .map(base -> Catalog.baseName(timeline, base))
                .toList();
        var items = catalog.place().list(Catalog.folder(timeline) + "base/");
        items.stream()
                .filter(item -> !names.contains(item.name()))
                .forEach(item -> catalog.place().delete(item.name()));
        return items.stream()
                .filter(item -> item.name().equals(names.getLast()))
                .mapToLong(Place.Item::size)
                .sum();
    }

    /** Returns the items up to the head that stay. */
    private List<LogItem> dropLog(Head head) {
        long oldest = head.retained().bases().getFirst().position();
        var all = catalog.log(head.timeline().number());
        var needed = LogItem.chosen(all).stream()
                .filter(item ->
                        item.last() > oldest && item.last() <= head.end().position())
                .toList();
        var kept = new HashSet<>(needed);
        all.stream()
                .filter(item -> item.last() <= head.end().position() && !kept.contains(item))
                .forEach(item -> catalog.place().delete(item.name()));
        return needed;
    }

    /** Keeps the last intact base before the retention's beginning, and everything after it. */
    private Head.Retained retain(Head head, List<Head.Base> bases) throws IOException {
        long beginning = Micros.now(recorder.clock) - micros(recorder.target.retention());
        for (int i = bases.size() - 1; i >= 0; i--) {
            var dropsNothing =
                    i == 0 && head.retained().floor() == head.timeline().number();
            if (bases.get(i).time() <= beginning && (dropsNothing || isIntact(head.timeline(), bases.get(i)))) {
                return new Head.Retained(
                        List.copyOf(bases.subList(i, bases.size())),
                        head.timeline().number());
            }
        }
        return new Head.Retained(List.copyOf(bases), floor(head, beginning));
    }

    private long floor(Head head, long beginning) throws IOException {
        long floor = head.retained().floor();
        for (long timeline : catalog.timelines().reversed()) {
            var older = timeline > floor && timeline < head.timeline().number()
                    ? catalog.intact(Catalog.headName(timeline))
                            .filter(Head::hasBase)
                            .orElse(null)
                    : null;
            if (older != null
                    && older.retained().bases().getFirst().time() <= beginning
                    && isIntact(older.timeline(), older.retained().bases().getFirst())) {
                return timeline;
            }
        }
        return floor;
    }

    /** Reads a base before all that is older is dropped in its favour. */
    private boolean isIntact(Head.Timeline timeline, Head.Base base) throws IOException {
        var name = Catalog.baseName(timeline.number(), base);
        try {
            if (!damaged.contains(name)) {
                new Pieces(catalog, timeline).ofBase(base, _ -> true);
            }
        } catch (Damage e) {
            damaged.add(name);
        }
        return !damaged.contains(name);
    }

    private static long micros(Duration duration) {
        return TimeUnit.MICROSECONDS.convert(duration);
    }
}

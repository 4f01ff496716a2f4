package kontor.node.restore;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kontor.kernel.access.KeyRing;
import kontor.kernel.access.StoredKey;
import kontor.kernel.model.Json;
import kontor.kernel.port.NodePause.Item;
import kontor.kernel.port.NodePause.Kind;
import kontor.kernel.port.NodePause.Repeats;
import kontor.kernel.port.NodePause.Restore;
import kontor.kernel.port.NodePause.Result;

/** Counts the items of a restore's list, and describes it in a few lines. */
final class Summary {
    private static final int MAX_SHOWN = 10;

    private final Instant now;
    private final Instant restoredTo;
    private final Map<Kind, Long> calls = new EnumMap<>(Kind.class);
    private final List<String> shownCalls = new ArrayList<>();
    private final List<String> shownWithdrawn = new ArrayList<>();
    private long repeating;
    private long withdrawn;

    Summary(Instant now, Instant restoredTo) {
        this.now = now;
        this.restoredTo = restoredTo;
    }

    void add(Item item) {
        var outcome = item.outcome();
        if (outcome == Result.DONE || outcome == Result.REFUSED || outcome == Result.UNKNOWN) {
            calls.merge(item.kind(), 1L, Long::sum);
            repeating += item.repeats() == Repeats.NO ? 0 : 1;
            show(shownCalls, item, call(item));
        } else {
            withdrawn++;
            show(
                    shownWithdrawn,
                    item,
                    item.repeats() == Repeats.BACK ? "; it is back: do that again" : ", and stays so");
        }
    }

    private static void show(List<String> lines, Item item, String rest) {
        if (lines.size() < MAX_SHOWN) {
            lines.add("  " + (item.time() == null ? "" : item.time() + " ") + Json.wireName(item.kind()) + " "
                    + item.target() + ": " + Json.wireName(item.outcome()) + rest);
        }
    }

    private static String call(Item item) {
        var origin = item.origin();
        var from = origin == null ? "" : ", from " + origin.rule() + " (run " + origin.run() + ")";
        return from
                + switch (item.repeats()) {
                    case RUN -> "; that run is open, and may repeat it";
                    case MESSAGE -> "; its message is under way, and may repeat it";
                    case SCHEDULE -> "; its tick may run again";
                    case UNKNOWN, BACK -> "; it may be repeated";
                    case NO -> "";
                };
    }

    Restore restore() {
        long all = calls.values().stream().mapToLong(Long::longValue).sum();
        return new Restore(now, restoredTo, all, repeating, withdrawn);
    }

    List<String> lines(KeyRing ring, List<String> remarks) {
        var lines = new ArrayList<String>();
        var kinds = calls.entrySet().stream()
                .map(kind -> Json.wireName(kind.getKey()) + " " + kind.getValue())
                .collect(Collectors.joining(", "));
        lines.add(
                calls.isEmpty()
                        ? "The backup knows of no call outside after " + restoredTo + "."
                        : "Calls outside after " + restoredTo + ": " + kinds + "; " + repeating + " may be repeated.");
        addShown(lines, shownCalls, restore().calls());
        if (withdrawn > 0) {
            lines.add("Withdrawn after that moment:");
            addShown(lines, shownWithdrawn, withdrawn);
        }
        lines.add("Nothing after the backup's end can be in this list, such as the last second before a disk died.");
        lines.add(
                "Repeat each erasure that was pending at the backup's end or came after it: ./kontor forget NOUN ID.");
        var active = ring.keys().stream()
                .filter(key -> key.isActive(now))
                .map(StoredKey::name)
                .toList();
        if (!active.isEmpty()) {
            lines.add("Keys in force: " + String.join(", ", active.subList(0, Math.min(active.size(), MAX_SHOWN)))
                    + (active.size() > MAX_SHOWN ? " and more" : "") + ". Revoke again any that was revoked since.");
        }
        lines.addAll(remarks);
        lines.add("The store is on a new timeline, and starts paused. Start it, read ./kontor abandoned, then"
                + " ./kontor resume; see docs/backup.md#after-a-restore");
        return lines;
    }

    private static void addShown(List<String> lines, List<String> shown, long all) {
        lines.addAll(shown);
        if (all > shown.size()) {
            lines.add("  and " + (all - shown.size()) + " more");
        }
    }
}

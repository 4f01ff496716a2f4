package kontor.store.sql;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Groups instants by day without a database's rules for time zones, which may be missing or differ from Java's. Each day of UTC is cut at
 * every time at which the zone's date has ever changed. That makes a few pieces, and none of them lies in two of the zone's days.
 */
public final class Days {
    private static final int DAY = 86_400;
    private static final int ANY_YEAR = 2100;

    private Days() {}

    /** Returns the expression for the number of a piece, given that for the whole seconds since 1970, which must not be negative. */
    public static String piece(String seconds, ZoneId zone) {
        return cuts(zone).stream()
                .map(cut -> "(" + seconds + " + " + (DAY - cut) + ") / " + DAY)
                .collect(Collectors.joining(" + "));
    }

    /** Returns the seconds of the day in UTC at which the zone's date can change, from 1970 on. */
    static SortedSet<Integer> cuts(ZoneId zone) {
        var rules = zone.getRules();
        var changes = new ArrayList<ZoneOffsetTransition>(rules.getTransitions());
        changes.removeIf(change -> change.toEpochSecond() < 0);
        rules.getTransitionRules().forEach(rule -> changes.add(rule.createTransition(ANY_YEAR)));
        var cuts = new TreeSet<>(Set.of(midnight(rules.getOffset(Instant.EPOCH))));
        for (var change : changes) {
            cuts.add(midnight(change.getOffsetAfter()));
            if (!change.getDateTimeBefore()
                    .toLocalDate()
                    .equals(change.getDateTimeAfter().toLocalDate())) {
                cuts.add(Math.floorMod(change.toEpochSecond(), DAY));
            }
        }
        return cuts;
    }

    private static int midnight(ZoneOffset offset) {
        return Math.floorMod(-offset.getTotalSeconds(), DAY);
    }
}

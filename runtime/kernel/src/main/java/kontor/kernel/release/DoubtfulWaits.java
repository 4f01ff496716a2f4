package kontor.kernel.release;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import kontor.kernel.run.LostMessages;
import kontor.kernel.run.RunRecord;
import kontor.kernel.text.TimeText;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;

/** Lists the runs that may wait for a message which an earlier version of Kontor has deleted. */
@ApiStatus.Internal
public final class DoubtfulWaits {
    private static final int MAX_NAMED = 20;

    private final LostMessages lost;
    private final Map<String, Runs> byRule = new TreeMap<>();

    private static final class Runs {
        final Set<String> types = new TreeSet<>();
        final List<String> named = new ArrayList<>();
        long count;
    }

    public DoubtfulWaits(LostMessages lost) {
        this.lost = lost;
    }

    /** Lists a run if it may be affected. */
    public void add(RunRecord run) {
        var types = lost.doubtful(run);
        if (!types.isEmpty() && !Manifest.isBuiltIn(run.rule())) {
            var runs = byRule.computeIfAbsent(run.rule(), _ -> new Runs());
            runs.types.addAll(types);
            runs.count++;
            if (runs.count <= MAX_NAMED) {
                runs.named.add(run.id());
            }
        }
    }

    /** Returns a warning for each rule. */
    public List<String> lines() {
        var lines = new ArrayList<String>();
        byRule.forEach((rule, runs) -> lines.add(Code.AWAITED_MAY_BE_DELETED + " " + rule + ": "
                + ChangeReport.count(runs.count, "run") + " may wait for " + String.join(" or ", runs.types)
                + " and began before "
                + TimeText.of(Objects.requireNonNull(lost.pruned().unrecorded()))
                + ", up to which an earlier version's retention may have deleted such messages: "
                + String.join(", ", runs.named) + (runs.count > MAX_NAMED ? " and more" : "")
                + ". Send a missed message again, or cancel its run; see docs/upgrading.md"));
        return lines;
    }
}

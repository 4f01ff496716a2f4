package kontor.harness.report;

import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * The rounds of one contender in one case of a workload.
 *
 * @param label the case, such as {@code 64 connections}
 * @param contender the contender's name
 * @param rounds in the order in which they ran
 */
public record Row(String label, String contender, List<Sample> rounds) {
    /** A figure in each round that has it. */
    public DoubleStream values(Figure figure) {
        return rounds.stream().mapToDouble(round -> round.get(figure)).filter(Double::isFinite);
    }

    /** The median of a figure; NaN if no round has it. */
    public double median(Figure figure) {
        return median(values(figure));
    }

    /** The median of this row's figure divided by another's, round by round: the machine's speed drifts between rounds. */
    double ratio(Row other, Figure figure) {
        return median(IntStream.range(0, Math.min(rounds.size(), other.rounds.size()))
                .mapToDouble(
                        i -> rounds.get(i).get(figure) / other.rounds.get(i).get(figure))
                .filter(Double::isFinite));
    }

    private static double median(DoubleStream values) {
        var sorted = values.sorted().toArray();
        return sorted.length == 0 ? Double.NaN : (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}

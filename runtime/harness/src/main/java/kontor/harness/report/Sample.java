package kontor.harness.report;

import java.util.EnumMap;
import java.util.Map;

/** The figures of one round. A figure that was not measured is NaN. */
public final class Sample {
    private final Map<Figure, Double> values = new EnumMap<>(Figure.class);

    /** Sets a figure, unless the value is no number. */
    public Sample with(Figure figure, double value) {
        if (Double.isFinite(value)) {
            values.put(figure, value);
        }
        return this;
    }

    /** Sets all figures of another sample. */
    public Sample with(Sample other) {
        values.putAll(other.values);
        return this;
    }

    /** A figure. */
    public double get(Figure figure) {
        return values.getOrDefault(figure, Double.NaN);
    }

    /** How much these counters have grown since earlier ones, for each of so many units of work. */
    public Sample since(Sample earlier, long units) {
        var growth = new Sample();
        values.forEach((figure, value) -> growth.with(figure, (value - earlier.get(figure)) / units));
        return growth;
    }
}

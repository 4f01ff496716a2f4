package kontor.harness.contender;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MetricsTest {
    private final Metrics metrics = new Metrics("""
            # HELP used Memory 1
            used{area="heap",id="G1 Eden Space"} 1.5E3
            used{area="heap",id="G1 Old Gen"} 500.0
            used{area="nonheap",id="Metaspace"} 7.0
            used_max 99.0
            """);

    @Test
    void seriesAreSummedByNameAndLabels() {
        assertThat(metrics.sum("used")).isEqualTo(2_007);
        assertThat(metrics.sum("used", "area=\"heap\"")).isEqualTo(2_000);
    }

    @Test
    void aMissingMetricIsNoFigureButACountOfZero() {
        assertThat(metrics.sum("other")).isNaN();
        assertThat(metrics.count("other")).isZero();
    }
}

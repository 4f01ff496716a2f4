package kontor.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringReader;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

class PlotTest {
    private final Plot plot = new Plot("p99 < 10 & more", "keys", Figure.RATE);

    private void add(long size, double rate) {
        plot.add(size, List.of(new Row("", "kontor", List.of(new Sample().with(Figure.RATE, rate)))));
    }

    private String curve() throws Exception {
        var svg = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(plot.svg())));
        return ((Element) svg.getElementsByTagName("polyline").item(0)).getAttribute("points");
    }

    @Test
    void sizesAreLogarithmicAndValuesLinearFromZero() throws Exception {
        add(1, 0);
        add(10, 500);
        add(100, 1_000);

        assertThat(curve()).isEqualTo("90.0,320.0 315.0,185.0 540.0,50.0");
    }

    @Test
    void aSinglePointIsInTheMiddle() throws Exception {
        add(5, 0);

        assertThat(curve()).isEqualTo("315.0,320.0");
    }

    @Test
    void gridLinesAreAtRoundNumbers() {
        assertThat(List.of(Plot.step(7_900), Plot.step(23), Plot.step(4_000))).containsExactly(2_000.0, 5.0, 1_000.0);
    }
}

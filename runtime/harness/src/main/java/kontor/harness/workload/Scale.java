package kontor.harness.workload;

import kontor.harness.contender.Contender;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;

/** Measures by how much a contender's stored data grows from now on. */
final class Scale {
    private final Contender contender;
    private final double before;

    Scale(Contender contender) {
        this.contender = contender;
        before = contender.storedBytes();
    }

    /** The growth for each of so many requests or rows, once the work has settled. */
    Sample growth(long units) {
        Meter.settle(contender);
        return new Sample().with(Figure.STORED, (contender.storedBytes() - before) / 1024 / units);
    }
}

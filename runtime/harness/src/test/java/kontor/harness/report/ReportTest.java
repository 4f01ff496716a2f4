package kontor.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import org.junit.jupiter.api.Test;

class ReportTest {
    @Test
    void theBusiestThreadsOfAllRoundsShareOneRow() {
        var out = new StringWriter();
        var report = new Report(new PrintWriter(out), new PrintWriter(Writer.nullWriter()), false);
        report.busiestThread("kontor", "writer");
        report.busiestThread("kontor", "postgres");
        report.busiestThread("kontor", "writer");

        report.printSettings();

        assertThat(out.toString().lines().filter(line -> line.contains("busiest")))
                .singleElement()
                .asString()
                .contains("busiest thread of a round: writer or postgres ");
    }
}

package kontor.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

/** The help of {@code run} lists the options that it accepts. */
class RunHelpTest {
    @Test
    void runListsItsOptions() {
        var said = new StringWriter();

        var code =
                Main.commandLine("run", "--help").setOut(new PrintWriter(said)).execute("run", "--help");

        assertThat(code).isZero();
        assertThat(said.toString()).contains("--conf", "--data", "--business", "--port", "--allow-lost-rules");
    }
}

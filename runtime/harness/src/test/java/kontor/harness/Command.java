package kontor.harness;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import kontor.harness.contender.Sources;

/** A call of {@code ./kontor bench} that has ended. */
record Command(int exitCode, String out, String err) {
    static Command run(String... arguments) {
        var sources = new Sources(
                Path.of("../..").toAbsolutePath().normalize(), System.getProperty("kontor.version", "0.5.0"));
        var out = new StringWriter();
        var err = new StringWriter();
        int exitCode = Bench.run(sources, new PrintWriter(out), new PrintWriter(err), arguments);
        return new Command(exitCode, out.toString(), err.toString());
    }
}

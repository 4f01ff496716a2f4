package kontor.node.docs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import kontor.node.Patience;

/** A second terminal, in which one command keeps running while the reader continues in the first. */
final class Terminal implements AutoCloseable {

    private final Process process;
    private final StringBuffer said = new StringBuffer();
    private final Thread reader;

    private Terminal(Process process) {
        this.process = process;
        this.reader = Thread.ofVirtual().start(this::read);
    }

    static Terminal run(String command, Path folder, Map<String, String> variables) throws IOException {
        var builder = new ProcessBuilder("bash", "--noprofile", "--norc", "-c", "exec " + command)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("KONTOR_"));
        builder.environment().putAll(variables);
        return new Terminal(builder.start());
    }

    private void read() {
        try (var out = process.inputReader(StandardCharsets.UTF_8)) {
            for (var line = out.readLine(); line != null; line = out.readLine()) {
                said.append(line).append('\n');
            }
        } catch (IOException e) {
            said.append(e).append('\n');
        }
    }

    String said() {
        return said.toString();
    }

    /** Returns the process id of the command. */
    long pid() {
        return process.pid();
    }

    /** As Ctrl-C does; the command must end by itself. */
    void interrupt() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(Patience.USUAL)) {
            throw new AssertionError("the command does not stop; it said:\n" + said);
        }
        reader.join();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        process.onExit().join();
    }
}

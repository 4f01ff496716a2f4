package kontor.node.docs;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import kontor.node.Patience;

/** A bash into which blocks are pasted one after another. Closing it ends it and every process that it started. */
final class Shell implements AutoCloseable {
    private static final Pattern COLOURS = Pattern.compile("\u001b\\[[0-9;]*m");
    private static final String DONE = "-- done with the block --";
    /** Guards against a command that never ends. */
    private static final Duration TIMEOUT = Patience.LONG;

    private final Process bash;
    private final Writer in;
    private final BufferedReader out;
    private volatile boolean overdue;

    private Shell(Process bash) {
        this.bash = bash;
        this.in = bash.outputWriter(StandardCharsets.UTF_8);
        this.out = bash.inputReader(StandardCharsets.UTF_8);
    }

    /** Starts a shell in a folder, with these variables added to this process's; Kontor's own are not inherited. */
    static Shell start(Path folder, Map<String, String> variables) throws IOException {
        var builder = new ProcessBuilder("bash", "--noprofile", "--norc")
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("KONTOR_"));
        builder.environment().putAll(variables);
        var shell = new Shell(builder.start());
        Thread.ofVirtual().start(shell::guard);
        // A failing block ends the shell, and background processes must not outlive it.
        shell.say("set -euo pipefail; trap 'kill -9 $(jobs -p) 2>/dev/null || true' EXIT");
        return shell;
    }

    private void guard() {
        try {
            if (!bash.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                overdue = true;
                kill();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs a block and returns its output, without colours; fails if any of its commands does. */
    String run(String block) throws IOException {
        say("{\n" + block + "\n} 2>&1 </dev/null");
        say("printf '\\n" + DONE + "\\n'");
        var said = new StringBuilder();
        String line;
        while ((line = out.readLine()) != null) {
            if (line.equals(DONE)) {
                return said.toString();
            }
            said.append(COLOURS.matcher(line).replaceAll("")).append('\n');
        }
        var how = overdue ? "had not ended after " + TIMEOUT.toMinutes() + " minutes" : "failed";
        throw new AssertionError("a command of this block " + how + ":\n" + block + "\nIt said:\n" + said);
    }

    private void say(String line) throws IOException {
        try {
            in.write(line + "\n");
            in.flush();
        } catch (IOException e) {
            throw new IOException("the shell has ended", e);
        }
    }

    private void kill() {
        bash.descendants().forEach(ProcessHandle::destroyForcibly);
        bash.destroyForcibly();
    }

    @Override
    public void close() {
        var started = bash.descendants().toList();
        kill();
        started.forEach(process -> process.onExit().join());
        bash.onExit().join();
        try {
            out.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

package kontor.node.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import kontor.node.Patience;
import kontor.node.docs.Document.Block;
import kontor.node.process.StartUpCache;
import kontor.seeds.ShortLivedJvm;
import kontor.testkit.FreePorts;
import org.jspecify.annotations.Nullable;

/**
 * Follows a page of the manual word by word from an empty folder, with the unpacked {@link Archive} and without
 * anything of Kontor in Maven's cache: writes its files, runs its commands, compares what they print with what it
 * promises.
 *
 * <p>The mark of a block says more: {@code before} is the reader's own preparation; {@code until} only looks, and is
 * repeated until it sees what is promised; {@code stays} belongs to a second terminal, whose command keeps running
 * until {@code ^C}; {@code dependencies} is added to the pom. Port 8080 is replaced by a free one.
 */
final class PageReader implements AutoCloseable {
    private static final Duration LOOKING = Patience.LONG;

    /** Maven and the JVM of its tests exit before the C2 compiler pays off. */
    private static final String QUICK_START = ShortLivedJvm.LINE + " -Xms256m -XX:+UnlockDiagnosticVMOptions"
            + " -XX:-BytecodeVerificationRemote -DargLine=-XX:TieredStopAtLevel=1";

    private final Path folder;
    private final Map<String, String> variables = new HashMap<>();
    private String page = "";
    private int port;
    private @Nullable Terminal second;
    private Detour beforeInterrupt = (_, _) -> {};

    /** Work that a test adds to the page's, while the command in the second terminal is running. */
    interface Detour {
        void look(Terminal terminal, Path project) throws Exception;
    }

    PageReader(Path folder) {
        this.folder = folder;
    }

    /** Adds work before the page's first {@code ^C}. */
    PageReader beforeInterrupt(Detour detour) {
        beforeInterrupt = detour;
        return this;
    }

    @Override
    public void close() {
        if (second != null) {
            second.close();
        }
    }

    void follow(String name) throws Exception {
        page = name;
        var blocks = new ArrayDeque<>(Document.read(page).blocks());
        port = FreePorts.one();
        var empty = Files.createDirectory(folder.resolve("anywhere"));
        try (var repository = LocalRepository.make(folder.resolve("repository"));
                var shell = Shell.start(empty, variables(repository, Archive.folder(folder.resolve("kontor"))))) {
            while (!blocks.isEmpty()) {
                follow(blocks.pop(), blocks, shell);
            }
        }
    }

    private void follow(Block block, Deque<Block> rest, Shell shell) throws Exception {
        if (block.isFile()) {
            write(block, folder(shell));
            return;
        }
        if (block.mark().equals("dependencies")) {
            var pom = folder(shell).resolve("pom.xml");
            Files.writeString(pom, Files.readString(pom).replace("</project>", block.text() + "</project>"));
            return;
        }
        if (block.mark().equals("stays")) {
            followInSecondTerminal(block, rest, shell);
            return;
        }
        assertThat(block.language()).as("line " + block.line()).isEqualTo("sh");
        if (block.mark().equals("before")) {
            return;
        }
        var promise = promise(rest);
        if (block.mark().equals("until")) {
            look(block, promise, shell);
        } else {
            var said = shell.run(here(block.text()));
            if (promise != null && !new Excerpt(promise.text()).isIn(said)) {
                throw unkept(block, promise, said);
            }
        }
    }

    private static @Nullable Block promise(Deque<Block> rest) {
        var next = rest.peek();
        return next != null && next.language().equals("text") && next.mark().isEmpty() ? rest.pop() : null;
    }

    private static Path folder(Shell shell) throws IOException {
        return Path.of(shell.run("pwd").strip());
    }

    private void followInSecondTerminal(Block block, Deque<Block> rest, Shell shell) throws Exception {
        if (block.language().equals("text")) {
            seeInSecondTerminal(block);
        } else if (block.text().strip().equals("^C")) {
            beforeInterrupt.look(Objects.requireNonNull(second), folder(shell));
            beforeInterrupt = (_, _) -> {};
            second.interrupt();
        } else {
            second = Terminal.run(block.text().strip(), folder(shell), variables);
            seeInSecondTerminal(Objects.requireNonNull(promise(rest)));
        }
    }

    private void seeInSecondTerminal(Block promise) {
        var terminal = Objects.requireNonNull(second);
        var excerpt = new Excerpt(here(promise.text()));
        var until = System.nanoTime() + LOOKING.toNanos();
        while (!excerpt.isIn(terminal.said())) {
            if (System.nanoTime() > until) {
                throw new AssertionError("%s:%d promises\n%s\nbut the second terminal says\n%s"
                        .formatted(page, promise.line(), promise.text(), terminal.said()));
            }
            LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
        }
    }

    private void write(Block block, Path here) throws IOException {
        assertThat(block.lead())
                .as("what a reader sees above line " + block.line())
                .contains("`" + block.mark() + "`");
        var file = here.resolve(block.mark());
        Files.createDirectories(file.getParent());
        Files.writeString(file, block.text());
    }

    /** A reader is slower than the node, the test is not. */
    private void look(Block block, @Nullable Block promise, Shell shell) throws IOException {
        Objects.requireNonNull(promise, () -> "line " + block.line() + " looks for nothing");
        var excerpt = new Excerpt(promise.text());
        var until = System.nanoTime() + LOOKING.toNanos();
        var said = "";
        while (!excerpt.isIn(said)) {
            if (System.nanoTime() > until) {
                throw unkept(block, promise, said);
            }
            LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
            said = shell.run("( " + here(block.text()).strip() + " ) || true");
        }
    }

    private AssertionError unkept(Block block, Block promise, String said) {
        return new AssertionError("%s:%d promises\n%s\nbut\n%s\nsays\n%s"
                .formatted(page, promise.line(), promise.text(), block.text(), said));
    }

    private String here(String commands) {
        return commands.replace("8080", Integer.toString(port));
    }

    private Map<String, String> variables(LocalRepository repository, Path archive) {
        var inherited = System.getenv();
        var local = "-Dmaven.repo.local=" + repository.folder();
        variables.put("PATH", archive.resolve("bin") + File.pathSeparator + inherited.get("PATH"));
        variables.put("MAVEN_OPTS", inherited.getOrDefault("MAVEN_OPTS", "") + " " + QUICK_START + " " + local);
        variables.put("KONTOR_JAVA_HOME", System.getProperty("java.home"));
        variables.put("KONTOR_JAVA_OPTS", StartUpCache.launcherOptions() + " -XX:SoftRefLRUPolicyMSPerMB=0 " + local);
        variables.put("KONTOR_HTTP_PORT", Integer.toString(port));
        variables.put("KONTOR_URL", "http://localhost:" + port);
        return variables;
    }
}

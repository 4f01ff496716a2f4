package kontor.testkit.s3;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import kontor.testkit.FreePorts;
import kontor.testkit.tools.TestTools;
import org.jspecify.annotations.Nullable;

/**
 * A real S3 server, rclone's {@code serve s3}, on a free loopback port, with its objects as files in a temporary folder. It checks
 * signatures, and ignores {@code If-None-Match} in a write.
 *
 * <p>The server ends with the process that started it: a watchdog shell stops it and deletes its folder when its input is closed.
 */
public final class S3Server implements AutoCloseable {
    public static final String ACCESS_KEY = "kontor-tests";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofMillis(50);
    // A line asks to keep the objects.
    private static final String WATCHED = """
            "$@" >>server.log 2>&1 </dev/null &
            read -r keep
            kill -KILL $!
            wait $!
            [ -n "$keep" ] || rm -rf "$PWD"
            """;
    // The cache of folders stays on: with --dir-cache-time 0, rclone's timers spin on every core and starve its
    // requests.
    private static final String SERVE = "serve s3 buckets --config none --cache-dir cache --etag-hash MD5";
    // All exist before the server starts, which would not see a folder that is made behind its cache.
    private static final int BUCKETS = 100;

    private final Path folder;
    private final int port = FreePorts.one();
    private final String secret = UUID.randomUUID().toString();
    private final AtomicInteger buckets = new AtomicInteger();
    private @Nullable Process shell;

    private S3Server(Path folder) {
        this.folder = folder;
    }

    /** Returns the server that all tests of this process share, and starts it on first use. */
    public static S3Server shared() {
        return Shared.SERVER;
    }

    private static final class Shared {
        static final S3Server SERVER = create();
    }

    /** Creates and starts a separate server, for a test that stops it. */
    public static S3Server create() {
        try {
            var server = new S3Server(Files.createTempDirectory("kontor-s3"));
            for (int number = 1; number <= BUCKETS; number++) {
                Files.createDirectories(server.files(bucket(number)));
            }
            server.start();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts the server on the objects in its folder, and waits until it accepts connections. */
    public void start() throws IOException {
        var command = new ArrayList<>(List.of(
                "/bin/sh",
                "-c",
                WATCHED,
                "sh",
                TestTools.installed().find("rclone").toString()));
        command.addAll(List.of(SERVE.split(" ", -1)));
        command.addAll(List.of("--addr", "127.0.0.1:" + port, "--auth-key", ACCESS_KEY + "," + secret));
        shell = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        long until = System.nanoTime() + START_TIMEOUT.toNanos();
        while (true) {
            try {
                new Socket(InetAddress.ofLiteral("127.0.0.1"), port).close();
                return;
            } catch (IOException e) {
                if (System.nanoTime() - until > 0) {
                    throw new IllegalStateException(
                            "rclone did not start:\n" + Files.readString(folder.resolve("server.log")), e);
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    /** Returns the name of an empty bucket that nobody has used. */
    public String newBucket() {
        int number = buckets.incrementAndGet();
        if (number > BUCKETS) {
            throw new IllegalStateException("all " + BUCKETS + " buckets are taken; raise S3Server.BUCKETS");
        }
        return bucket(number);
    }

    private static String bucket(int number) {
        return "test-" + number;
    }

    /** Returns the folder that has the objects of a bucket as files. Files put there are served only if they precede the bucket's first request. */
    public Path files(String bucket) {
        return folder.resolve("buckets").resolve(bucket);
    }

    public String endpoint() {
        return "http://127.0.0.1:" + port;
    }

    /** The secret of {@link #ACCESS_KEY}. */
    public String secret() {
        return secret;
    }

    /** Returns the environment variables with which a node uses this server. */
    public Map<String, String> variables() {
        return Map.of("AWS_ENDPOINT_URL", endpoint(), "AWS_ACCESS_KEY_ID", ACCESS_KEY, "AWS_SECRET_ACCESS_KEY", secret);
    }

    /** Ends the server as a crash would. It can be started again. */
    public void stop() throws IOException {
        end("keep\n");
    }

    /** Stops the server, and deletes its objects. */
    @Override
    public void close() throws IOException {
        if (shell == null) {
            start();
        }
        end("");
    }

    private void end(String line) throws IOException {
        var running = Objects.requireNonNull(shell, "the server does not run");
        shell = null;
        try (var input = running.outputWriter()) {
            input.write(line);
        }
        var _ = running.onExit().join();
    }
}

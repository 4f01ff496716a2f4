package kontor.testrunner;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A process and all that it has started. A daemon or an orphan is no longer a descendant, so on Linux the members are
 * also recognised by a variable that they inherit.
 */
record ProcessFamily(Process head, String variable) {
    private static final int GRACE_SECONDS = 3;

    static ProcessFamily start(ProcessBuilder builder) throws IOException {
        var variable = "TEST_JVM_" + UUID.randomUUID().toString().replace("-", "");
        builder.environment().put(variable, "true");
        return new ProcessFamily(builder.start(), variable);
    }

    /** The processes that are still running, without the head. Its children come first. */
    List<ProcessHandle> members() {
        return Stream.concat(head.descendants(), ProcessHandle.allProcesses().filter(this::hasVariable))
                .filter(process -> process.pid() != head.pid())
                .distinct()
                .toList();
    }

    /** Kills the head's children, and soon after all others. In between, the servers' watchdogs delete their data. */
    void kill() {
        var members = members();
        head.children().forEach(ProcessHandle::destroyForcibly);
        awaitExit(members, GRACE_SECONDS);
        var left = Stream.concat(members.stream(), members().stream()).toList();
        left.forEach(ProcessHandle::destroyForcibly);
        awaitExit(left, GRACE_SECONDS);
    }

    static void awaitExit(List<ProcessHandle> processes, int seconds) {
        CompletableFuture.allOf(processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, seconds, TimeUnit.SECONDS)
                .join();
    }

    private boolean hasVariable(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/environ"), StandardCharsets.ISO_8859_1)
                    .contains(variable);
        } catch (IOException _) {
            // It has ended, it is another user's, or this is not Linux.
            return false;
        }
    }
}

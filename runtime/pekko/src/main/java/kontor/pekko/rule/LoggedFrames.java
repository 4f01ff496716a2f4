package kontor.pekko.rule;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.List;
import kontor.kernel.guard.StackTraces;
import kontor.kernel.run.RunRecord;
import org.jspecify.annotations.Nullable;

/** The part of a stack trace that is logged: its classes and frames. An outage that fails many runs alike logs them once a minute. */
final class LoggedFrames {
    private static final Cache<List<String>, Boolean> RECENT = Caffeine.newBuilder()
            .expireAfterWrite(Duration.ofMinutes(1))
            .maximumSize(256)
            .build();

    private LoggedFrames() {}

    /** Returns the lines that follow the log entry of a failure, beginning with a line break; empty if there are none. */
    static String of(RunRecord run, @Nullable String stackTrace) {
        if (stackTrace == null) {
            return "";
        }
        var frames = StackTraces.withoutMessages(stackTrace);
        return RECENT.asMap().putIfAbsent(List.of(run.rule(), frames), true) == null ? "\n" + frames + "\n" : "";
    }
}

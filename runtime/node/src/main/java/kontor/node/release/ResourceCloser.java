package kontor.node.release;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kontor.kernel.guard.Guard;
import kontor.kernel.guard.Thrown;
import kontor.kernel.model.ReleaseContext;
import kontor.kernel.provision.Resources.Retired;
import kontor.pekko.PlatformWorkers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes the clients and pools of releases. That is a business's code, which may throw anything or never return. */
final class ResourceCloser {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceCloser.class);
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private ResourceCloser() {}

    static void close(List<Retired> resources) {
        for (var retired : resources) {
            String problem;
            try {
                problem = Guard.within(
                                LIMIT, PlatformWorkers.SINGLE_USE, () -> Optional.ofNullable(problemOfClosing(retired)))
                        .orElse(null);
            } catch (Guard.Failure e) {
                problem = e.getMessage();
            }
            if (problem != null) {
                LOG.warn(
                        "the {} of release {} was not closed: its close() {}",
                        retired.resource().getClass().getName(),
                        retired.release().release(),
                        problem);
            }
        }
    }

    private static @Nullable String problemOfClosing(Retired retired) {
        try (var _ = ReleaseContext.enter(retired.resource().getClass())) {
            retired.resource().close();
            return null;
        } catch (Exception e) {
            return "threw " + Thrown.describe(e);
        }
    }
}

package kontor.node.release;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import kontor.kernel.guard.Guard;
import kontor.kernel.lint.BusinessCode;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Model;
import kontor.kernel.run.Provisions;
import kontor.kernel.run.ResourceOpening;
import kontor.pekko.PlatformWorkers;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.EagerResource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the eager resources of a release. That is a business's code, which may throw anything or never return. */
final class ResourceStarter {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceStarter.class);
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Provisions provisions;
    private final BooleanSupplier executesSteps;

    /** An opener may connect to production systems, so it is not called while {@code executesSteps} is false. */
    ResourceStarter(Provisions provisions, BooleanSupplier executesSteps) {
        this.provisions = provisions;
        this.executesSteps = executesSteps;
    }

    /** Refused with KON-1141. */
    void start(BusinessCode code, Model release) {
        if (code.eagerResources().isEmpty()) {
            return;
        }
        if (!executesSteps.getAsBoolean()) {
            LOG.info("the node is paused or a staging system, so eager resources are opened at their first use");
            return;
        }
        code.eagerResources().forEach((name, resource) -> {
            LOG.info("opening the resource {}", name);
            var failure = failureOf(name, resource, release);
            if (failure != null) {
                if (failure.stackTrace() != null) {
                    LOG.warn("the resource {} has failed to open\n{}", name, failure.stackTrace());
                }
                throw new KontorException(
                        Code.RESOURCE_NOT_OPENED,
                        "the resource " + name + " of release " + release.release() + " cannot be opened: its code "
                                + failure.detail() + ". Correct the code or its configuration, and deploy again");
            }
        });
    }

    /** For a release that another node has deployed, which this one cannot refuse. */
    void startIfPossible(BusinessCode code, Model release) {
        try {
            start(code, release);
        } catch (KontorException e) {
            LOG.error(
                    "{}. This node follows the release, and each step that needs the resource tries again",
                    e.toString());
        }
    }

    private @Nullable Refused failureOf(String name, EagerResource resource, Model release) {
        var opening = new ResourceOpening(provisions, release, name);
        try {
            return Guard.within(LIMIT, PlatformWorkers.SINGLE_USE, () -> opening.open(resource))
                    .orElse(null);
        } catch (Guard.Failure e) {
            return new Refused(Code.RESOURCE_NOT_OPENED, String.valueOf(e.getMessage()));
        }
    }
}

package kontor.kernel.run;

import java.util.Optional;
import kontor.kernel.guard.StackTraces;
import kontor.kernel.guard.Thrown;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Model;
import kontor.kernel.model.ReleaseContext;
import kontor.kernel.provision.Resources;
import kontor.kernel.run.replay.Values;
import kontor.sdk.Lambdas.Opener;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.EagerResource;
import kontor.sdk.spi.InsideStep;
import org.jetbrains.annotations.ApiStatus;

/** Opens an eager resource outside of any run. Its opener may read settings, secrets and other resources, as it may in a step. */
@ApiStatus.Internal
public final class ResourceOpening extends InsideStep {
    private final Provisions provisions;
    private final Resources.Lease resources;
    private final String name;

    public ResourceOpening(Provisions provisions, Model release, String name) {
        this.provisions = provisions;
        this.resources = provisions.resources().lease(release);
        this.name = name;
    }

    /** Opens the resource on the calling thread. Returns the failure, without secrets. */
    public Optional<Refused> open(EagerResource resource) {
        enter();
        try (resources;
                var _ = ReleaseContext.enter(resource.code())) {
            var _ = resource.get();
            return Optional.empty();
        } catch (Throwable e) {
            var secrets = provisions.secrets();
            return Optional.of(new Refused(
                    Code.RESOURCE_NOT_OPENED.id(),
                    "threw " + Thrown.describeWithCause(e, secrets::struck),
                    StackTraces.of(e, secrets::struck)));
        } finally {
            leave();
        }
    }

    @Override
    public <T> T setting(String setting, Class<T> type) {
        return Values.of(provisions.settings().read(setting, type), type);
    }

    @Override
    public String secret(String secret) {
        return provisions.secrets().read(secret);
    }

    @Override
    public <T> T resource(Object key, Opener<T> opener) {
        return resources.get(key, opener);
    }

    @Override
    public String run() {
        return "";
    }

    @Override
    public String title() {
        return "the resource " + name;
    }
}

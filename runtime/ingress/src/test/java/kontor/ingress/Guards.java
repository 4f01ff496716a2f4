package kontor.ingress;

import java.time.InstantSource;
import kontor.ingress.access.Keys;
import kontor.kernel.access.KeyRingStore;

/** Request guards for tests. */
final class Guards {
    private Guards() {}

    /** Returns a guard that knows the configured keys only. */
    static Gate of(IngressSettings settings, Rates rates) {
        var clock = InstantSource.system();
        return new Gate(settings, rates, new Access(settings, new Keys(KeyRingStore.NONE, clock), null, clock));
    }
}

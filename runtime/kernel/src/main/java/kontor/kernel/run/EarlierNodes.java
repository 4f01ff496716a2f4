package kontor.kernel.run;

import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;

/**
 * Stores a queued run so that it stays safe on a node of an earlier version. Such a node ignores the phase, and could execute the run while
 * its record still says that it has not begun. But every version rewrites the record of a run that {@linkplain RunRelease#stays() stays} on
 * its code before the run takes a step, and that drops the phase.
 */
@ApiStatus.Internal
public final class EarlierNodes {
    private static final String NOTE = "it is queued. ";

    private EarlierNodes() {}

    /** Returns a run as a store writes it that several versions can share. */
    public static RunRecord shared(RunRecord run) {
        return run.queued() == null || run.state() != RunState.RUNNING
                ? run
                : run.following(
                        run.release()
                                .staying(NOTE
                                        + Objects.requireNonNullElse(
                                                run.release().stays(), "")),
                        run.fingerprint());
    }

    /** Reverses {@link #shared}. */
    public static RunRecord own(RunRecord stored) {
        var release = stored.release();
        if (release.stays() == null || !release.stays().startsWith(NOTE)) {
            return stored;
        }
        var reason = release.stays().substring(NOTE.length());
        return stored.following(release.staying(reason.isEmpty() ? null : reason), stored.fingerprint());
    }
}

package kontor.kernel.port;

import org.jetbrains.annotations.ApiStatus;

/**
 * The pauses of rules as a node has last read them.
 *
 * @param isStale whether that is so long ago that another node may have told its caller of a further pause
 */
@ApiStatus.Internal
public record KnownPauses(RulePauses rules, boolean isStale) {
    public static final KnownPauses NONE = new KnownPauses(RulePauses.NONE, false);
}

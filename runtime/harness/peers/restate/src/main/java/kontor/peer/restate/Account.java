package kontor.peer.restate;

import dev.restate.sdk.ObjectContext;
import dev.restate.sdk.annotation.Handler;
import dev.restate.sdk.annotation.VirtualObject;
import dev.restate.sdk.common.StateKey;

/** An account with its usage. */
@VirtualObject
public class Account {
    private static final StateKey<Long> USAGE = StateKey.of("usage", Long.class);
    private static final StateKey<Profile> PROFILE = StateKey.of("profile", Profile.class);

    public record Track(String id, long n) {}

    public record Profile(String email, String plan) {}

    @Handler
    public long track(ObjectContext context, Track track) {
        long usage = context.get(USAGE).orElse(0L) + track.n();
        context.set(USAGE, usage);
        return usage;
    }

    @Handler
    public void create(ObjectContext context, Profile profile) {
        context.set(PROFILE, profile);
    }
}

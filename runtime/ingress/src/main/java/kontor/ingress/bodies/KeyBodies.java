package kontor.ingress.bodies;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The replies of {@code /keys}, which {@code kontor keys} also gets from a store. */
public final class KeyBodies {
    private KeyBodies() {}

    /** A key, or a person who is signed in. */
    @Schema(name = "Key", required = true)
    public record Key(
            String name,

            @Schema(with = "'enum':['key','configured','person']")
            String kind,

            @Schema(with = "'enum':['active','expired','revoked']")
            String state,

            List<String> roles,

            @Schema("The values with which policies compare rows") @Omitted @Nullable
            Map<String, List<String>> claims,

            @JsonUnwrapped @Nullable Validity validity,
            @JsonUnwrapped @Nullable Changes changes,

            @Schema("The secret, only when it is created or rotated") @Omitted @Nullable
            String key,

            @Schema("Whether the node still answers this machine without a key") @Omitted @Nullable
            Boolean open,

            @Schema("On creation, the claims that its policies use and it lacks") @Omitted @Nullable
            List<String> missingClaims) {
        /** Returns a key that is not stored, or a person. */
        public static Key of(String name, String kind, String state, List<String> roles, @Nullable Validity validity) {
            return new Key(name, kind, state, roles, null, validity, null, null, null, null);
        }
    }

    /** The times of a stored key or a session. */
    public record Validity(String createdAt, @Nullable String expiresAt) {}

    /** The changes of a stored key. */
    public record Changes(@Nullable String graceUntil, List<OperationView> operations) {}

    @Schema(name = "Keys", required = true)
    public record KeyList(List<Key> items, @Nullable String cursor) {}
}

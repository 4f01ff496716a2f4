package kontor.testkit;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.model.Model;
import kontor.kernel.policy.Grants;
import kontor.kernel.policy.Policies;

/**
 * A caller in a {@link Rehearsal} that has only what the policies grant: {@code Caller.inRole("buyer").claiming("sub", "ada")}.
 *
 * @param roles its roles
 * @param claims the values of its claims
 */
public record Caller(List<String> roles, Map<String, List<String>> claims) {
    /** A caller without a credential. */
    public static Caller anyone() {
        return new Caller(List.of(), Map.of());
    }

    /** A caller with roles that policies declare. */
    public static Caller inRole(String... roles) {
        return new Caller(List.of(roles), Map.of());
    }

    /** Returns a copy that has a claim with these values. */
    public Caller claiming(String claim, String... values) {
        var all = new TreeMap<>(claims);
        all.put(claim, List.of(values));
        return new Caller(roles, all);
    }

    // With a misspelt role, every assertion that something is denied would hold.
    Grants grantsIn(Model model) {
        var policies = new Policies(model);
        for (var role : roles) {
            if (!policies.roles().contains(role)) {
                throw new AssertionError(
                        "no policy declares the role '" + role + "'; the roles are " + policies.roles());
            }
        }
        return policies.of(roles, claims, _ -> false);
    }
}

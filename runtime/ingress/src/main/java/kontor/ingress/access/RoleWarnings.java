package kontor.ingress.access;

import java.util.ArrayList;
import java.util.List;
import kontor.kernel.policy.Policies;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;

/** Compares the roles of the configuration with those that the policies of a release declare. */
@ApiStatus.Internal
public final class RoleWarnings {
    private RoleWarnings() {}

    /** Returns a warning (KON-1136) for each role that probably does not allow what it is meant to. */
    public static List<String> of(AccessSettings settings, Policies policies) {
        var warnings = new ArrayList<String>();
        for (var role : settings.roles().configured()) {
            var isDeclared = policies.roles().contains(role.name());
            if (role.permissions().isEmpty() && !isDeclared) {
                warnings.add(
                        "the role " + role.name() + " of http.roles allows nothing, because no policy declares it");
            } else if (!role.permissions().isEmpty() && isDeclared) {
                warnings.add("the role " + role.name() + " has a policy, and also the permissions " + role.permissions()
                        + " in http.roles, which cover all rows; rename one of the two unless that is intended");
            }
        }
        settings.issuers().stream()
                .filter(issuer -> !policies.roles().contains(issuer.role()))
                .forEach(issuer -> warnings.add("the tokens of http.issuers." + issuer.name() + " get the role "
                        + issuer.role() + ", which no policy declares"));
        return warnings.stream()
                .map(warning -> Code.DOUBTFUL_POLICY + " " + warning)
                .toList();
    }
}

package kontor.node.cli.doctor;

import java.util.ArrayList;
import java.util.List;
import kontor.kernel.provision.Need;
import kontor.node.config.ProvisionSettings;
import kontor.sdk.KontorException;
import kontor.store.spi.Diagnosis;

/** Checks that the businesses' secrets can be read, and that the configuration has all names that their code uses. */
final class ProvisionChecks {
    private ProvisionChecks() {}

    static List<Diagnosis> of(ProvisionSettings provisions, List<Need> needs) {
        var checks = new ArrayList<Diagnosis>();
        if (!provisions.secrets().isEmpty()) {
            checks.add(secrets(provisions));
        }
        provisions
                .unmet(needs)
                .forEach(unmet -> checks.add(
                        Diagnosis.failed("names in code", unmet, "runs that need it fail until it is configured")));
        return checks;
    }

    private static Diagnosis secrets(ProvisionSettings provisions) {
        try {
            return Diagnosis.ok(
                    "secrets", String.join(", ", provisions.open().secrets().names()));
        } catch (KontorException e) {
            return Diagnosis.failed("secrets", e.toString(), "a node does not start without it");
        }
    }
}

package kontor.ingress.routes.support;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the reasons for which work that concerns an entity may be missing from its page. */
final class Gaps {
    private final Set<String> reasons = new LinkedHashSet<>();
    private boolean isLimited;

    void add(String reason) {
        reasons.add(reason);
    }

    /** Adds one that a higher limit would close. */
    void addOfLimit(String reason) {
        reasons.add(reason);
        isLimited = true;
    }

    List<String> reasons() {
        return List.copyOf(reasons);
    }

    boolean isLimited() {
        return isLimited;
    }
}

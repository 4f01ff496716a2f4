package kontor.node.restore;

import java.util.List;
import kontor.kernel.webhook.Outgoing;
import kontor.node.config.NodeConfig;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The external calls that a staging system refuses. It has production's runs, customers and subscribers, and may have its credentials. */
public final class StagingCalls {
    /** For a store that is no staging system. */
    static final StagingCalls UNLIMITED = new StagingCalls(null);

    /** The names in {@code staging.allow-calls}. The last two are those of the steps that execute a business's own code. */
    private static final List<String> KINDS =
            List.of("ai", "email", "fetch", "shippo", "slack", "stripe", "subscriptions", "sql", "step");

    private final @Nullable List<String> allowed;

    private StagingCalls(@Nullable List<String> allowed) {
        this.allowed = allowed;
    }

    /** Reads {@code staging.allow-calls}. Refused with KON-1001 if it has an unknown name. */
    public static StagingCalls of(NodeConfig config, Identity identity) {
        var allowed = config.source().list("staging.allow-calls");
        allowed.stream().filter(kind -> !KINDS.contains(kind)).findFirst().ifPresent(kind -> {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "kontor.staging.allow-calls has '" + kind + "'; expected some of " + String.join(", ", KINDS));
        });
        return identity.staging() ? new StagingCalls(allowed) : UNLIMITED;
    }

    /** Whether the bodies of steps may execute. */
    public boolean allowSteps() {
        return refusalOf("step", "") == null;
    }

    @Nullable
    String refusalOf(String connector, String operation) {
        if (allowed == null) {
            return null;
        }
        var kind = connector.equals(Outgoing.CONNECTOR) ? "subscriptions" : connector;
        return staysInside(connector, operation) || allowed.contains(kind)
                ? null
                : "this store is a staging system, and makes no call of the kind '" + kind
                        + "'. Point it to a test system, then add \"" + kind + "\" to staging.allow-calls";
    }

    private static boolean staysInside(String connector, String operation) {
        return switch (connector) {
            case "keys", "rates", "templates" -> true;
            case "email", "slack" -> operation.equals("compose") || operation.equals("link");
            case Outgoing.CONNECTOR -> !operation.equals(Outgoing.POST);
            default -> false;
        };
    }
}

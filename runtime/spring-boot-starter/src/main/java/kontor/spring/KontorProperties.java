package kontor.spring;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;

/**
 * The properties of the client.
 *
 * @param url the address of a node, or those of several nodes of one cluster
 * @param key an API key; blank for an open node
 * @param patience the time limit of a call with all its attempts
 * @param healthTimeout the time limit of the health check
 * @param sendToOwners whether each message goes to the node that owns its subject
 */
@ConfigurationProperties("kontor")
record KontorProperties(
        @DefaultValue("http://localhost:8080") List<String> url,
        @Nullable String key,

        @DefaultValue("60s") @DurationUnit(ChronoUnit.SECONDS)
        Duration patience,

        @DefaultValue("4s") @DurationUnit(ChronoUnit.SECONDS)
        Duration healthTimeout,

        boolean sendToOwners) {
    @Override
    public String toString() {
        return "KontorProperties" + url;
    }
}

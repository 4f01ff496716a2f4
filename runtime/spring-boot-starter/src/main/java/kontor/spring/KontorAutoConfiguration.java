package kontor.spring;

import java.time.Duration;
import kontor.client.CallFailedException;
import kontor.client.KontorClient;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Creates the client unless the application has its own, and a health indicator if the application has the actuator. */
@AutoConfiguration
@EnableConfigurationProperties(KontorProperties.class)
public final class KontorAutoConfiguration {
    @Bean
    @ConditionalOnMissingBean
    KontorClient kontorClient(KontorProperties properties) {
        return KontorClient.at(properties.url().toArray(String[]::new))
                .key(properties.key())
                .patience(properties.patience())
                .sendToOwners(properties.sendToOwners())
                .build();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    static final class HealthConfiguration {
        @Bean
        @ConditionalOnEnabledHealthIndicator("kontor")
        @ConditionalOnMissingBean(name = "kontorHealthIndicator")
        HealthIndicator kontorHealthIndicator(KontorClient client, KontorProperties properties) {
            return () -> health(client, properties.healthTimeout());
        }

        private static Health health(KontorClient client, Duration timeout) {
            try {
                client.checkHealth(timeout);
                return Health.up().build();
            } catch (CallFailedException e) {
                return Health.down()
                        .withDetail("code", e.code())
                        .withDetail("error", String.valueOf(e.getMessage()))
                        .build();
            } catch (RuntimeException e) {
                // The key is malformed, or the application's supplier of tokens has failed.
                return Health.down(e).build();
            }
        }
    }
}

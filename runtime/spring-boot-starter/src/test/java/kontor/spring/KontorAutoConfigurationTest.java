package kontor.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import kontor.client.KontorClient;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** StorefrontIT uses the starter with a node. */
class KontorAutoConfigurationTest {
    private final ApplicationContextRunner application =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(KontorAutoConfiguration.class));

    @Test
    void propertiesAreReadAsPeopleTypeThemAndTheKeyIsNeverPrinted() {
        application
                .withPropertyValues("kontor.url=http://a:1/, http://b:2", "kontor.key=hidden", "kontor.patience=30")
                .run(context -> {
                    var properties = context.getBean(KontorProperties.class);
                    assertThat(properties.url()).containsExactly("http://a:1/", "http://b:2");
                    assertThat(properties.patience()).isEqualTo(Duration.ofSeconds(30));
                    assertThat(properties.toString()).doesNotContain("hidden");
                    assertThat(context).hasSingleBean(KontorClient.class);
                });
    }

    @Test
    void anAddressWithoutASchemeStopsTheApplication() {
        application
                .withPropertyValues("kontor.url=localhost:8080")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("like http://localhost:8080"));
    }

    @Test
    void theApplicationsOwnClientIsKept() {
        var own = KontorClient.at("http://own:1").build();
        application
                .withBean(KontorClient.class, () -> own)
                .run(context -> assertThat(context.getBean(KontorClient.class)).isSameAs(own));
    }

    @Test
    void thereIsNoHealthIndicatorWithoutTheActuatorOrIfItIsSwitchedOff() {
        application
                .withClassLoader(new FilteredClassLoader(HealthIndicator.class))
                .run(context ->
                        assertThat(context).hasSingleBean(KontorClient.class).doesNotHaveBean("kontorHealthIndicator"));
        application
                .withPropertyValues("management.health.kontor.enabled=false")
                .run(context -> assertThat(context).doesNotHaveBean("kontorHealthIndicator"));
    }

    @Test
    void aNodeThatStaysSilentIsDown() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            application
                    .withPropertyValues(
                            "kontor.url=http://127.0.0.1:" + silent.getLocalPort(), "kontor.health-timeout=200ms")
                    .run(context -> {
                        var health = context.getBean(HealthIndicator.class).health();
                        assertThat(health.getStatus()).isEqualTo(Status.DOWN);
                        assertThat(health.getDetails()).containsEntry("code", "KON-1885");
                    });
        }
    }
}

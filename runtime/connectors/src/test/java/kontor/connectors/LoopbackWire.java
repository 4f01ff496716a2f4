package kontor.connectors;

import com.github.tomakehurst.wiremock.core.WireMockConfiguration;
import com.github.tomakehurst.wiremock.junit5.WireMockExtension;

/** A WireMock server that only this machine can reach. */
public final class LoopbackWire {
    private LoopbackWire() {}

    public static WireMockExtension extension() {
        return WireMockExtension.newInstance()
                .options(WireMockConfiguration.wireMockConfig()
                        .bindAddress("127.0.0.1")
                        .dynamicPort())
                .build();
    }
}

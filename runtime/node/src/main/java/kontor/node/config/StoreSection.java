package kontor.node.config;

import java.util.List;
import java.util.stream.Collectors;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.ConfiguredStore;
import kontor.store.spi.StoreProvider;

/** Reads {@code store.kind}, and lets the provider of that name read its own keys. */
final class StoreSection {
    private static final String USUAL = "embedded";

    private StoreSection() {}

    static ConfiguredStore read(ConfigSource source, Environment environment) {
        var providers = StoreProvider.all();
        var kind = kind(source, providers);
        return providers.stream()
                .filter(provider -> provider.name().equalsIgnoreCase(kind.strip()))
                .findFirst()
                .orElseThrow(() -> new KontorException(
                        Code.INVALID_CONFIGURATION,
                        "KONTOR_STORE or store.kind is '" + kind + "'; expected one of "
                                + providers.stream().map(StoreProvider::name).collect(Collectors.joining(", "))))
                .configure(source, environment == Environment.PRODUCTION);
    }

    private static String kind(ConfigSource source, List<StoreProvider> providers) {
        var given = source.text("store.kind");
        return given.isBlank()
                ? providers.stream()
                        .filter(provider -> provider.isAddressed(source))
                        .map(StoreProvider::name)
                        .findFirst()
                        .orElse(USUAL)
                : given;
    }
}

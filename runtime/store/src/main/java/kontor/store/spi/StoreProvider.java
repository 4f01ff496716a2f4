package kontor.store.spi;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** A kind of store. Its module lists it in {@code META-INF/services}, and {@code kontor.store.kind} chooses it by name. */
public interface StoreProvider {
    /** Returns the name, in lower case. */
    String name();

    /** Whether the configuration has an address for this store, which chooses it if no kind is given. */
    default boolean isAddressed(StoreOptions source) {
        return false;
    }

    /** Reads the store's settings, without connecting. Refused with KON-1001 or KON-30xx if one is invalid. */
    ConfiguredStore configure(StoreOptions source, boolean production);

    /** Reads the settings of a separate database of this kind for the persons' keys, if one is named. Refused with KON-1001. */
    default Optional<KeyStorage.Configured> keyStorage(StoreOptions source) {
        return Optional.empty();
    }

    /** Returns the providers on Kontor's class path, ordered by name. A business's jars cannot add one. */
    static List<StoreProvider> all() {
        return ServiceLoader.load(StoreProvider.class, StoreProvider.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .sorted(Comparator.comparing(StoreProvider::name))
                .toList();
    }
}

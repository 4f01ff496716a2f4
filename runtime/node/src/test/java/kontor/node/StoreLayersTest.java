package kontor.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import kontor.store.content.ReferringWrites;
import kontor.store.cut.WatchedWrites;
import kontor.store.personal.PersonalStore;
import kontor.store.spi.ForwardingReads;
import kontor.store.spi.StoreLayer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The compiler makes each layer of the chain handle a new abstract method of the store. This test does so for a new default method. */
class StoreLayersTest {
    @ParameterizedTest
    @ValueSource(classes = {ReferringWrites.class, PersonalStore.class, WatchedWrites.class})
    void noLayerAnswersWithADefaultOfThePortInsteadOfAskingItsStore(Class<?> layer) {
        assertThat(Stream.of(layer.getMethods()).filter(Method::isDefault)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(classes = {StoreLayer.class, ForwardingReads.class})
    void aLayerInheritsNoWriteAndSoHasToHandleEach(Class<?> base) {
        assertThat(base.getMethods())
                .filteredOn(method -> Modifier.isAbstract(method.getModifiers()))
                .extracting(Method::getName)
                .contains(
                        "write",
                        "own",
                        "settled",
                        "claim",
                        "release",
                        "embed",
                        "prune",
                        "rebuild",
                        "adopt",
                        "refill",
                        "forget",
                        "reserveFile",
                        "releaseFile",
                        "plain",
                        "archive");
    }
}

package kontor.node;

import static kontor.node.change.Operator.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import kontor.node.change.Operator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A program, such as a test suite, may start and close many nodes in one JVM. */
@Tag("slow")
class ClosedNodeTest {
    private static WeakReference<Object> storeOfClosedNode() {
        try (var node = TestNode.start()) {
            assertThat(new Operator(node.url()).get("/releases")).isNotEmpty();
            return new WeakReference<>(node.store());
        }
    }

    @Test
    void aClosedNodeCanBeGarbageCollected() {
        var store = storeOfClosedNode();

        assertThat(await(() -> isCollected(store), collected -> collected)).isTrue();
    }

    private static boolean isCollected(WeakReference<Object> reference) {
        System.gc();
        return reference.refersTo(null);
    }
}

package kontor.kernel.model;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import kontor.sdk.IndexedBy;
import kontor.sdk.Personal;
import kontor.sdk.Was;
import kontor.sdk.words.Noun;
import org.junit.jupiter.api.Test;

final class DeclaredIndexesTest {
    @IndexedBy({"paid", "updatedAt"})
    @IndexedBy({"tenant", "paid"})
    record Renamed(String id, @Was("tenant") String firm, boolean paid) {}

    @IndexedBy({"createdAt", "mail"})
    record Private(String id, @Personal String mail) {}

    @IndexedBy({"createdAt", "anything"})
    record Untyped(String id, Object anything) {}

    @IndexedBy({})
    record Empty(String id) {}

    private static void refused(Class<?> type, String advice) {
        var noun = new NounModel("Sale", new Noun<>("Sale", type), Shapes.struct(type), false, "");
        assertThatThrownBy(() -> DeclaredIndexes.check(noun)).hasMessageContaining(advice);
    }

    @Test
    void anIndexThatCannotBeBuiltIsRefusedWithAdvice() {
        refused(Renamed.class, "instead of 'tenant', name createdAt, updatedAt or one of [firm, paid]");
        refused(Private.class, "leave out 'mail'");
        refused(Untyped.class, "leave out 'anything'");
        refused(Empty.class, "one to 4 different fields");
    }
}

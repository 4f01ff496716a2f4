package kontor.ingress.routes.entities;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.Base64;
import java.util.List;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Page;
import kontor.sdk.builtin.Task;
import kontor.sdk.words.Sort;
import org.junit.jupiter.api.Test;

class ShortCursorsTest {
    private static final String TITLE = "a".repeat(25_000);

    private final ShortCursors cursors = new ShortCursors(
            List.of(new Sort<Task>("title", false), new Sort<Task>("kind", true)),
            (id, version) -> id.equals("t-1") && version == 3 ? task() : EntityState.NONE);

    private static EntityState task() {
        var state = Json.object().put("id", "t-1").put("title", TITLE).put("kind", "k");
        return new EntityState(3, Instant.EPOCH, Instant.EPOCH, false, state, "");
    }

    private static Page<EntityRow> page(Object... keys) {
        var cursor = Base64.getUrlEncoder().withoutPadding().encodeToString(Json.bytes(Json.of(List.of(keys))));
        return new Page<>(List.of(new EntityRow("t-1", task())), cursor);
    }

    @Test
    void aLongTextIsReadAgainFromItsRow() {
        var page = page(TITLE, "k", "t-1");
        var given = cursors.shorten(page);
        assertThat(given).hasSizeLessThan(100).isNotNull();
        assertThat(cursors.expand(given)).isEqualTo(page.cursor());
    }

    @Test
    void aKeyThatIsNotJustTheTextOfItsRowComesBackWhole() {
        var typed = page("t" + TITLE, "k", "t-1");
        var other = page("b".repeat(1_000), "k", "t-1");

        assertThat(cursors.shorten(typed)).hasSizeLessThan(100);
        assertThat(cursors.expand(cursors.shorten(typed))).isEqualTo(typed.cursor());
        assertThat(cursors.expand(cursors.shorten(other))).isEqualTo(other.cursor());
    }

    @Test
    void anyOtherCursorStaysAsItIs() {
        var page = page("call back", "k", "t-1");
        assertThat(cursors.shorten(page)).isEqualTo(page.cursor());
        assertThat(cursors.expand(page.cursor())).isEqualTo(page.cursor());
        var personal = "3." + "t".repeat(1_000);
        assertThat(cursors.shorten(new Page<>(page.items(), personal))).isEqualTo(personal);
        assertThat(cursors.expand(null)).isNull();
    }

    @Test
    void aCursorOfAnotherListIsRefused() {
        for (var cursor : List.of(
                "~nonsense",
                "~" + page("t-1").cursor(),
                "~" + page(Json.object().put("at", 9), "k", "t-1").cursor())) {
            assertThatThrownBy(() -> cursors.expand(cursor)).as(cursor).hasFieldOrPropertyWithValue("code", "KON-3422");
        }
    }
}

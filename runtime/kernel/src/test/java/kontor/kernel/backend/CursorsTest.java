package kontor.kernel.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import kontor.kernel.backend.ListRows.Mark;
import kontor.kernel.model.Json;
import kontor.kernel.where.RowOrder.Place;
import org.junit.jupiter.api.Test;

/** The texts are those of version 0.1.0, whose nodes may answer a client's next request. */
final class CursorsTest {
    @Test
    void aPositionOfItsOwnIsOneNumber() {
        assertThat(Cursors.of(new Mark(1_295, 0), false)).isEqualTo("eno");
        assertThat(Cursors.mark("eno", false)).isEqualTo(new Mark(1_295, 0));
    }

    @Test
    void aSharedPositionIsTwoNumbers() {
        assertThat(Cursors.of(new Mark(1_295, 0), true)).isEqualTo("enouMA");
        assertThat(Cursors.mark("enouYQ", true)).isEqualTo(new Mark(1_295, 10));
    }

    @Test
    void theCursorOfTheOtherKindOfStoreIsRefused() {
        assertThatThrownBy(() -> Cursors.mark("eno", true)).hasFieldOrPropertyWithValue("code", "KON-3422");
        assertThatThrownBy(() -> Cursors.mark("enouMA", false)).hasFieldOrPropertyWithValue("code", "KON-3422");
    }

    @Test
    void aRowIsItsKeysAndItsId() {
        var place = new Place(List.of(Json.of(7), Json.of(null)), "é");
        assertThat(Cursors.of(place)).isEqualTo("WzcsbnVsbCwiw6kiXQ");
        assertThat(Cursors.place("WzcsbnVsbCwiw6kiXQ", 2)).isEqualTo(place);
    }
}

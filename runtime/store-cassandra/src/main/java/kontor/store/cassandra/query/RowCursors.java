package kontor.store.cassandra.query;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import kontor.kernel.where.RowOrder;
import kontor.kernel.where.RowOrder.Place;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Cursors for pages of a noun's rows. A cursor holds the place of a page's last row, and is opaque to the caller. */
final class RowCursors {
    private RowCursors() {}

    static String of(Place place) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(place.json().getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the place that a cursor holds. Refused with KON-3422 if the cursor belongs to another list. */
    static Place parse(RowOrder order, String cursor) {
        try {
            var json = new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8);
            return order.parse(json).orElseThrow(RowCursors::invalid);
        } catch (IllegalArgumentException e) {
            throw invalid();
        }
    }

    private static KontorException invalid() {
        return new KontorException(
                Code.FOREIGN_CURSOR,
                "the cursor does not belong to this list; pass the 'cursor' of the previous page, with the same sort");
    }
}

package kontor.kernel.backend;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import kontor.kernel.where.RowOrder.Place;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * The cursors of lists: the place of a page's last item, never an offset, in Base64. No store keeps one, but a client may take one to a
 * node of another version, so their forms do not change.
 */
public final class Cursors {
    private Cursors() {}

    /** Returns the cursor of a row: a JSON list of its sort keys and its id. */
    public static String of(Place place) {
        return encode(place.json());
    }

    /** Reads the cursor of a row in a list with this number of sorts. */
    public static Place place(String cursor, int sorts) {
        return Place.parse(decode(cursor), sorts).orElseThrow(Cursors::foreign);
    }

    private static String encode(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String decode(String cursor) {
        try {
            return new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw foreign();
        }
    }

    /** Returns the KON-3422 for a cursor that is damaged, or belongs to another list. */
    public static KontorException foreign() {
        return new KontorException(
                Code.FOREIGN_CURSOR,
                "the cursor does not belong to this list; pass the 'cursor' of the previous page, with the same sort");
    }
}

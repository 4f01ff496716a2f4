package kontor.kernel.backend;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import kontor.kernel.backend.ListRows.Mark;
import kontor.kernel.where.RowOrder.Place;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The cursors of lists: the place of a page's last item, never an offset, in Base64. No store keeps one, but a client may take one to a
 * node of another version, so their forms do not change.
 */
public final class Cursors {
    private static final int RADIX = 36;

    private Cursors() {}

    /** Returns the cursor of a message or a run: one number or, if positions are shared, two. */
    static String of(Mark mark, boolean shared) {
        return encode(Long.toString(mark.position(), RADIX) + (shared ? "." + Integer.toString(mark.n(), RADIX) : ""));
    }

    /** Reads the cursor of a list that begins with its newest item; null stands for that beginning. */
    static Mark mark(@Nullable String cursor, boolean shared) {
        if (cursor == null) {
            return Mark.NEWEST;
        }
        var parts = decode(cursor).split("\\.", -1);
        if (parts.length != (shared ? 2 : 1)) {
            throw foreign();
        }
        try {
            return new Mark(Long.parseLong(parts[0], RADIX), shared ? Integer.parseInt(parts[1], RADIX) : 0);
        } catch (NumberFormatException e) {
            throw foreign();
        }
    }

    /** Whether a cursor is a position alone. */
    static boolean isPosition(@Nullable String cursor) {
        try {
            return cursor != null && !decode(cursor).contains(".");
        } catch (KontorException e) {
            return false;
        }
    }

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

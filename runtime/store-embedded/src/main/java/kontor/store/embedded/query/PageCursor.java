package kontor.store.embedded.query;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The end of a page, opaque to the client. It holds the keys of the page's last row, never an offset. */
final class PageCursor {
    private PageCursor() {}

    static String of(long position) {
        return encode(Long.toString(position, 36));
    }

    static long position(String cursor) {
        try {
            return Long.parseLong(decode(cursor), 36);
        } catch (NumberFormatException e) {
            throw refused();
        }
    }

    private static String encode(String text) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String decode(String cursor) {
        try {
            return new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw refused();
        }
    }

    private static KontorException refused() {
        return new KontorException(
                Code.FOREIGN_CURSOR,
                "the cursor does not belong to this list; pass the 'cursor' of the previous page, with the same sort");
    }
}

package kontor.store.embedded.query;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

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

    /** Returns the cursor of a row's sort keys and id. */
    static String of(List<? extends @Nullable Object> keys) {
        var array = new ArrayList<@Nullable Object>();
        for (var key : keys) {
            // A double is wrapped, so that it is not decoded as a long.
            array.add(key instanceof Double number ? List.of(number.toString()) : key);
        }
        return encode(Json.text(Json.of(array)));
    }

    static List<@Nullable Object> keys(String cursor, int count) {
        var result = new ArrayList<@Nullable Object>();
        try {
            for (var key : Json.parseOwn(decode(cursor))) {
                if (key.isNull()) {
                    result.add(null);
                } else if (key.isArray()) {
                    result.add(Double.valueOf(key.get(0).asText()));
                } else {
                    result.add(key.isNumber() ? (Object) key.longValue() : key.textValue());
                }
            }
        } catch (NumberFormatException | KontorException e) {
            throw refused();
        }
        if (result.size() != count || !(result.getLast() instanceof String)) {
            throw refused();
        }
        return result;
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

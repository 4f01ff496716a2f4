package kontor.store.cassandra.shard.read;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Cursors for pages of messages or runs. A cursor says where a page ended, and is opaque to the caller. */
final class ListCursors {
    private static final int BASE = 36;

    private ListCursors() {}

    /** The place of a page's last item. The next page holds the items before it. */
    record Before(long position, int n) {
        static final Before NEWEST = new Before(Long.MAX_VALUE, 0);
    }

    static String of(long position, int n) {
        var text = Long.toString(position, BASE) + "." + Integer.toString(n, BASE);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Decodes a cursor; null means the first page. Fails with KON-3422 if the cursor is invalid. */
    static CompletionStage<Before> of(@Nullable String cursor) {
        if (cursor == null) {
            return CompletableFuture.completedStage(Before.NEWEST);
        }
        try {
            var text = new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8);
            int dot = text.indexOf('.');
            return dot < 0
                    ? CompletableFuture.failedStage(invalid())
                    : CompletableFuture.completedStage(new Before(
                            Long.parseLong(text.substring(0, dot), BASE),
                            Integer.parseInt(text.substring(dot + 1), BASE)));
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedStage(invalid());
        }
    }

    private static KontorException invalid() {
        return new KontorException(
                Code.FOREIGN_CURSOR,
                "the cursor does not belong to this list; pass the 'cursor' of the previous page, with the same filter");
    }
}

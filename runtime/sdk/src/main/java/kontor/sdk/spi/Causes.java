package kontor.sdk.spi;

import java.util.Objects;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Walks the causes of an exception, which may form a cycle. */
@ApiStatus.Internal
public final class Causes {
    private static final int MAX_CAUSES = 20;

    private Causes() {}

    /** Returns an exception and its causes, the outermost first. */
    public static Stream<Throwable> of(@Nullable Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }

    /** Returns the innermost cause, or the exception itself if it has none. */
    public static Throwable root(Throwable thrown) {
        return of(thrown).toList().getLast();
    }

    /** Returns the first of an exception and its causes that has a type; null if none has. */
    public static <T extends Throwable> @Nullable T find(@Nullable Throwable thrown, Class<T> type) {
        return of(thrown).filter(type::isInstance).map(type::cast).findFirst().orElse(null);
    }
}

package kontor.sdk.words;

import org.jspecify.annotations.Nullable;

/** The results of {@code together}, in the order of its branches. */
public sealed interface Joined {
    /** The results of two branches. */
    record Two<A extends @Nullable Object, B extends @Nullable Object>(A first, B second) implements Joined {}

    /** The results of three branches. */
    record Three<A extends @Nullable Object, B extends @Nullable Object, C extends @Nullable Object>(
            A first, B second, C third) implements Joined {}
}

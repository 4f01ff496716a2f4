package kontor.sdk;

/**
 * A business: a class that holds {@link Rule}s in its own fields and in those of its nested classes. It needs a public
 * constructor without parameters. The annotation processor lists it for a node, in
 * {@code META-INF/services/kontor.sdk.Business}.
 */
public interface Business {
    /** Returns the display name, by default the class's simple name. */
    default String name() {
        return getClass().getSimpleName();
    }
}

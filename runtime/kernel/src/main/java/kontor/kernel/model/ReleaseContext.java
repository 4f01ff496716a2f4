package kontor.kernel.model;

/**
 * The port to the class loader of a release, which implements it. Libraries find their services and resources through
 * the thread's context class loader, so that must be the release's wherever a business's code executes. Internal.
 */
public interface ReleaseContext {
    /** Makes this the calling thread's context class loader. */
    Scope enter();

    /** Returns the Jackson in the release's jars. It must have one. */
    OwnJackson jackson();

    /** Enters the release of a class. Does nothing for a class on the program's own class path. */
    static Scope enter(Class<?> code) {
        return code.getClassLoader() instanceof ReleaseContext release ? release.enter() : Scope.NONE;
    }

    /** Restores the previous context class loader. */
    interface Scope extends AutoCloseable {
        Scope NONE = () -> {};

        @Override
        void close();
    }
}

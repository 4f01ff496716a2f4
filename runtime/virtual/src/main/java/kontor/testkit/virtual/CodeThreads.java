package kontor.testkit.virtual;

/** Marks the threads on which a virtual node executes a business's rules, so that they can be told from those of a real node beside it. */
public final class CodeThreads {
    private static final ScopedValue<Boolean> MARK = ScopedValue.newInstance();

    private CodeThreads() {}

    /** Returns a task that marks its thread while it runs. */
    public static Runnable marked(Runnable task) {
        return () -> ScopedValue.where(MARK, true).run(task);
    }

    /** Whether the calling thread is marked. */
    public static boolean isCurrent() {
        return MARK.isBound();
    }
}

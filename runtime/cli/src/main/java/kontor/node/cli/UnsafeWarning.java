package kontor.node.cli;

/**
 * Suppresses the JVM's warning that a library calls deprecated methods of {@code sun.misc.Unsafe}. Pekko and Netty do,
 * and an operator cannot change that. The launcher passes {@code --sun-misc-unsafe-memory-access=allow}; this class
 * covers {@code java -jar} without flags.
 */
public final class UnsafeWarning {
    private UnsafeWarning() {}

    /** Marks the warning as already printed. A JVM that tracks this elsewhere still warns. */
    public static void silence() {
        try {
            var warned = Class.forName("sun.misc.Unsafe").getDeclaredField("memoryAccessWarned");
            warned.setAccessible(true);
            warned.setBoolean(null, true);
        } catch (ReflectiveOperationException | RuntimeException e) {
            // The JVM prints its warning.
        }
    }
}

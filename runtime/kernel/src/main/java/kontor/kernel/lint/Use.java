package kontor.kernel.lint;

import org.jspecify.annotations.Nullable;

/** An instruction by which a method leads to other code. */
sealed interface Use {
    /** A call. It is virtual if the class of its receiver chooses the code. */
    record Call(MethodKey target, boolean isVirtual, int line) implements Use {}

    /** The reading of a field. */
    record Read(Field field, boolean isStatic, int line) implements Use {}

    /**
     * A lambda or a method reference.
     *
     * @param maker the method that makes it
     * @param call the code that it executes
     * @param type its interface
     * @param name the method of its interface
     * @param isBody whether no replay executes it; see {@link Bodies}
     * @param isKept whether it is stored or handed on, and not given to a method of the JDK that executes it
     * @param holder the field that the same statement of a constructor or static initialiser assigns
     */
    record Lambda(
            Method maker,
            Call call,
            String type,
            String name,
            boolean isBody,
            boolean isKept,
            @Nullable Field holder) implements Use {}

    record Field(String owner, String name, String descriptor) {
        boolean holdsRule() {
            return descriptor.equals("Lkontor/sdk/Rule;") || descriptor.startsWith("Lkontor/sdk/Rule$");
        }
    }
}

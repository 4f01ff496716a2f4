package kontor.testrunner;

import java.util.Comparator;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * A class that JUnit can run.
 *
 * @param module the module's folder, such as {@code runtime/kernel}
 * @param tags the tags of the class and of all its tests
 */
record TestClass(String module, String name, Set<String> tags) {
    static final String SIMULATOR = "simulator";

    String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    boolean hasSimulator() {
        return tags.contains(SIMULATOR);
    }

    /** Identifies the class in the repository. */
    String id() {
        return module + " " + name;
    }

    static Comparator<TestClass> longestFirst(ToLongFunction<TestClass> seconds) {
        return Comparator.comparingLong(seconds).reversed().thenComparing(TestClass::id);
    }
}

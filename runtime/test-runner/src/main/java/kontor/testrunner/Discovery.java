package kontor.testrunner;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Asks JUnit for the test classes of a module, whatever their names are. */
final class Discovery {
    private Discovery() {}

    static List<TestClass> of(BuiltModule module, Selection selection) throws IOException {
        var thread = Thread.currentThread();
        var previous = thread.getContextClassLoader();
        try (var loader = loaderOf(module)) {
            thread.setContextClassLoader(loader);
            var plan = LauncherFactory.create()
                    .discover(LauncherDiscoveryRequestBuilder.request()
                            .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(module.testClasses())))
                            .filters(selection.filters())
                            .configurationParameters(module.junitSettings())
                            .configurationParameter("junit.platform.discovery.issue.failure.phase", "discovery")
                            .build());
            return plan.getRoots().stream()
                    .flatMap(engine -> plan.getChildren(engine).stream())
                    .map(test -> new TestClass(module.name(), className(test), tags(plan, test)))
                    .sorted(Comparator.comparing(TestClass::name))
                    .toList();
        } catch (JUnitException e) {
            throw new Refusal("JUnit cannot run all tests of " + module.name() + ". " + e.getMessage()
                    + (e.getCause() == null ? "" : "\n" + e.getCause()));
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    /** The outermost class of a test. Its id starts with the engine, followed by that class. */
    static String className(TestIdentifier test) {
        return test.getUniqueIdObject().getSegments().get(1).getValue();
    }

    static boolean isClass(TestIdentifier test) {
        return test.getUniqueIdObject().getSegments().size() == 2;
    }

    private static Set<String> tags(TestPlan plan, TestIdentifier test) {
        return Stream.concat(Stream.of(test), plan.getDescendants(test).stream())
                .flatMap(part -> part.getTags().stream())
                .map(TestTag::getName)
                .collect(Collectors.toSet());
    }

    private static URLClassLoader loaderOf(BuiltModule module) throws IOException {
        var urls = new ArrayList<URL>();
        for (var entry : module.classPath()) {
            urls.add(entry.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), Discovery.class.getClassLoader());
    }
}

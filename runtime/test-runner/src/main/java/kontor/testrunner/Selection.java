package kontor.testrunner;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.maven.surefire.api.testset.ResolvedTest;
import org.apache.maven.surefire.api.testset.TestListResolver;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.Filter;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;

/** Narrows a run with the properties of Surefire and Failsafe, such as {@code -Dtest} and {@code -Dgroups}. */
final class Selection {
    private final TestListResolver names;
    private final List<Filter<?>> filters = new ArrayList<>();
    private final Set<ResolvedTest> matchedMethods = new HashSet<>();
    private final boolean splitsClasses;

    Selection(Function<String, @Nullable String> properties) {
        Function<String, Optional<String>> given =
                key -> Optional.ofNullable(properties.apply(key)).filter(value -> !value.isBlank());
        names = new TestListResolver(Stream.of("test", "it.test")
                .flatMap(key -> given.apply(key).stream())
                // The report prints a method with its parameters.
                .map(patterns -> patterns.replaceAll("(#\\w+)\\([^)]*\\)(\\[\\d+])?", "$1"))
                .toList());
        given.apply("groups").ifPresent(tags -> filters.add(TagFilter.includeTags(tags.split(",", -1))));
        given.apply("excludedGroups").ifPresent(tags -> filters.add(TagFilter.excludeTags(tags.split(",", -1))));
        given.apply(Options.EXPLORE).ifPresent(_ -> filters.add(TagFilter.includeTags(Exploration.TAG)));
        splitsClasses = !filters.isEmpty() || names.hasMethodPatterns();
        if (Boolean.parseBoolean(properties.apply("skipITs"))) {
            filters.add(ClassNameFilter.excludeClassNamePatterns(".*IT(\\$.*)?"));
        }
        if (!names.isEmpty()) {
            filters.add((ClassNameFilter) name -> FilterResult.includedIf(names.shouldRun(fileOf(name), null)));
            filters.add((PostDiscoveryFilter) test -> FilterResult.includedIf(includes(test)));
        }
    }

    Filter<?>[] filters() {
        return filters.toArray(Filter<?>[]::new);
    }

    boolean isEverything() {
        return filters.isEmpty();
    }

    /** Whether a class may run with only some of its tests. */
    boolean splitsClasses() {
        return splitsClasses;
    }

    /** The patterns that have matched nothing in the discovery of these classes, and are probably misspelt. */
    List<String> unmatched(List<TestClass> tests) {
        return names.getIncludedPatterns().stream()
                .filter(pattern -> pattern.hasTestMethodPattern()
                        ? !matchedMethods.contains(pattern)
                        : tests.stream().noneMatch(test -> pattern.matchAsInclusive(fileOf(test.name()), null)))
                .map(pattern -> pattern.toString().replace("**/", ""))
                .toList();
    }

    private boolean includes(TestDescriptor test) {
        if (!(test.getSource().orElse(null) instanceof MethodSource method)) {
            return true;
        }
        // A nested class can be inherited from a contract, so the method's own class may not be the one that runs.
        var outermost = test.getUniqueId().getSegments().get(1).getValue();
        names.getIncludedPatterns().stream()
                .filter(pattern -> pattern.matchAsInclusive(fileOf(outermost), method.getMethodName()))
                .forEach(matchedMethods::add);
        return names.shouldRun(fileOf(outermost), method.getMethodName());
    }

    private static String fileOf(String className) {
        return TestListResolver.toClassFileName(className.replaceFirst("\\$.*", ""));
    }
}

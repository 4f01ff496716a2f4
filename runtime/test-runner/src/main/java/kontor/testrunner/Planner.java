package kontor.testrunner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Decides which test classes a run has, and divides them into batches. */
record Planner(Path root, Options options, FailedClasses failed) {
    private record Kind(String module, Group group, Map<String, String> properties) {}

    /** Long batches come first in their group, and long classes in their batch, so that the short ones fill the gaps at the end. */
    List<Batch> batches() throws IOException {
        var kinds = new LinkedHashMap<Kind, List<TestClass>>();
        var selected = selected();
        var times = new Times(root.resolve(Times.SAVED));
        var seconds = new HashMap<TestClass, Long>();
        selected.forEach((test, group) -> seconds.put(test, times.of(test, Tier.of(group, propertiesOf(test)))));
        ToLongFunction<TestClass> expected = test -> seconds.getOrDefault(test, 0L);
        options.partition()
                .of(selected, expected)
                .forEach((test, group) -> kinds.computeIfAbsent(
                                new Kind(test.module(), group, propertiesOf(test)), _ -> new ArrayList<>())
                        .add(test));
        var batches = new ArrayList<Batch>();
        for (var entry : kinds.entrySet()) {
            var kind = entry.getKey();
            var module = BuiltModule.read(root, kind.module(), kind.properties());
            entry.getValue().sort(TestClass.longestFirst(expected));
            batches.add(new Batch(module, kind.group(), entry.getValue(), kind.properties(), options.slots()));
        }
        batches.sort(Comparator.comparing(Batch::group)
                .thenComparingLong(
                        batch -> -batch.tests().stream().mapToLong(expected).sum() / batch.width()));
        return batches;
    }

    private Map<TestClass, Group> selected() throws IOException {
        var selected = groups();
        if (!playsSample()) {
            selected.replaceAll((test, group) -> group == Group.CORE && test.hasSimulator() ? Group.SIMULATION : group);
        }
        selected.entrySet()
                .removeIf(test -> !options.scope().includes(test.getValue())
                        || (repeatsFailures() && !failed.contains(test.getKey())));
        return selected;
    }

    private Map<TestClass, Group> groups() throws IOException {
        var rules = GroupRules.parse(Files.readString(root.resolve(GroupRules.FILE)));
        var tests = discover();
        var groups = rules.assign(tests);
        if (options.selection().isEverything() && !repeatsFailures()) {
            rules.requireAllUsed(options.modules(), tests);
        }
        if (options.selection().isEverything()) {
            forgetRemoved(tests);
        }
        return groups;
    }

    private void forgetRemoved(List<TestClass> tests) throws IOException {
        var existing = tests.stream().map(TestClass::id).collect(Collectors.toSet());
        var removed = failed.ids().stream()
                .filter(id -> !existing.contains(id) && options.modules().contains(id.split(" ", 2)[0]))
                .toList();
        failed.forget(removed);
        if (repeatsFailures() && !removed.isEmpty()) {
            throw new Refusal("These classes had failed and no longer exist: " + String.join(", ", removed)
                    + ". Run a renamed one by its new name, and repeat this command for the others.");
        }
    }

    private List<TestClass> discover() throws IOException {
        var selection = options.selection();
        var tests = new ArrayList<TestClass>();
        for (var name : options.modules()) {
            if (!repeatsFailures() || failed.hasAnyIn(name)) {
                tests.addAll(Discovery.of(BuiltModule.read(root, name, options.properties()), selection));
            }
        }
        var unmatched = selection.unmatched(tests);
        if (!unmatched.isEmpty() && !options.allowsNoTests()) {
            throw new Refusal(
                    (options.exploration().isPresent() ? "No seeded test matches " : "No test matches ")
                            + String.join(", ", unmatched)
                            + ". Expected a class, a pattern or a method, such as StepsTest, 'Flow*Test' or 'StepsTest#aSleep*'.");
        }
        return tests;
    }

    private Map<String, String> propertiesOf(TestClass test) {
        var properties = new TreeMap<>(repeatsFailures() ? failed.propertiesOf(test.id()) : Map.of());
        if (playsSample()) {
            properties.put(Tier.SAMPLE, "true");
        }
        properties.putAll(options.properties());
        // Also when a failure of --long is repeated.
        if (Tier.isLong(properties)) {
            properties.putIfAbsent("kontor.test.timeout", "2h");
        }
        return properties;
    }

    private boolean playsSample() {
        return options.scope() == Options.Scope.DEFAULT;
    }

    private boolean repeatsFailures() {
        return options.scope() == Options.Scope.FAILED;
    }
}

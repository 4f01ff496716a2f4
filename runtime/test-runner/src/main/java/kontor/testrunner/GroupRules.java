package kontor.testrunner;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules of {@code groups.txt}. The first rule that matches a test class decides its group. */
record GroupRules(List<Rule> rules) {
    static final String FILE = "runtime/test-runner/groups.txt";

    /** Maven would overlook a test with any other name. A benchmark runs only when a property gives its size. */
    private static final Pattern TEST_NAME = Pattern.compile("[^$]*(Test|IT|Bench)");

    /** The selector is a pattern for the simple name of a class, or {@code @} and a tag. */
    record Rule(int line, Group group, String module, String selector) {
        boolean matches(TestClass test) {
            return fits(module, test.module())
                    && (selector.startsWith("@")
                            ? test.tags().contains(selector.substring(1))
                            : fits(selector, test.simpleName()));
        }

        private static boolean fits(String pattern, String text) {
            return text.matches(Pattern.quote(pattern).replace("*", "\\E.*\\Q"));
        }
    }

    static GroupRules parse(String text) {
        var rules = new ArrayList<Rule>();
        Line.in(text).forEach(line -> rules.addAll(parseLine(line.number(), line.content())));
        return new GroupRules(rules);
    }

    private static List<Rule> parseLine(int number, String line) {
        var words = List.of(line.split("\\s+", -1));
        var group = Stream.of(Group.values())
                .filter(known -> words.size() > 2 && known.label().equals(words.getFirst()))
                .findFirst()
                .orElseThrow(() -> new Refusal("%s:%d is \"%s\". Expected one of %s, a module, and its test classes."
                        .formatted(
                                FILE,
                                number,
                                line,
                                Stream.of(Group.values()).map(Group::label).toList())));
        return words.stream()
                .skip(2)
                .map(selector -> new Rule(number, group, words.get(1), selector))
                .toList();
    }

    /** Returns the group of each class, and refuses if any class has none. */
    Map<TestClass, Group> assign(List<TestClass> tests) {
        var groups = new LinkedHashMap<TestClass, Group>();
        var unassigned = new ArrayList<String>();
        for (var test : tests) {
            ruleFor(test).ifPresentOrElse(rule -> groups.put(test, rule.group()), () -> unassigned.add(test.id()));
        }
        if (!unassigned.isEmpty()) {
            throw new Refusal("These test classes belong to no group, so no command would run them:\n  "
                    + String.join("\n  ", unassigned)
                    + "\nA test class must be a top-level class whose name ends with Test or IT, and match a line of "
                    + FILE + ".");
        }
        return groups;
    }

    /** Refuses a rule that names one of these modules and selects none of its classes, because a renamed class would silently change its group. */
    void requireAllUsed(List<String> modules, List<TestClass> allTests) {
        var unused = new ArrayList<>(rules);
        unused.removeIf(rule -> !modules.contains(rule.module()));
        allTests.forEach(test -> ruleFor(test).ifPresent(unused::remove));
        if (!unused.isEmpty()) {
            throw new Refusal(unused.stream()
                    .map(rule -> "%s:%d: %s selects no test class in %s. Correct or remove it."
                            .formatted(FILE, rule.line(), rule.selector(), rule.module()))
                    .collect(Collectors.joining("\n")));
        }
    }

    private Optional<Rule> ruleFor(TestClass test) {
        return TEST_NAME.matcher(test.name()).matches()
                ? rules.stream().filter(rule -> rule.matches(test)).findFirst()
                : Optional.empty();
    }
}

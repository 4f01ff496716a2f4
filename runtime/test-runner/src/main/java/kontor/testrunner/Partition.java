package kontor.testrunner;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** One machine's share of the test classes. It depends only on their names, groups and saved times, so all machines agree. */
record Partition(int number, int count) {
    private static final Pattern FORM = Pattern.compile("([1-9]\\d{0,2})/([1-9]\\d{0,2})");

    static Partition parse(String given) {
        var form = FORM.matcher(given.strip());
        if (!form.matches() || Integer.parseInt(form.group(1)) > Integer.parseInt(form.group(2))) {
            throw new Refusal("--partition is \"" + given
                    + "\". Expected this machine's number and the number of machines, such as 1/2 or 2/2.");
        }
        return new Partition(Integer.parseInt(form.group(1)), Integer.parseInt(form.group(2)));
    }

    /**
     * Gives each class, longest first, to the machine that has the least of its group so far. Each group is balanced by itself, because
     * the classes of some run one at a time.
     */
    Map<TestClass, Group> of(Map<TestClass, Group> all, ToLongFunction<TestClass> seconds) {
        var share = new LinkedHashMap<TestClass, Group>();
        var total = new long[count];
        for (var group : Group.values()) {
            var ofGroup = new long[count];
            var leastBusy = Comparator.<Integer>comparingLong(machine -> ofGroup[machine])
                    .thenComparingLong(machine -> total[machine]);
            for (var test : longestFirst(all, group, seconds)) {
                int machine = IntStream.range(0, count).boxed().min(leastBusy).orElseThrow();
                ofGroup[machine] += seconds.applyAsLong(test);
                total[machine] += seconds.applyAsLong(test);
                if (machine == number - 1) {
                    share.put(test, group);
                }
            }
        }
        return share;
    }

    private static List<TestClass> longestFirst(
            Map<TestClass, Group> all, Group group, ToLongFunction<TestClass> seconds) {
        return all.keySet().stream()
                .filter(test -> all.get(test) == group)
                .sorted(TestClass.longestFirst(seconds))
                .toList();
    }
}

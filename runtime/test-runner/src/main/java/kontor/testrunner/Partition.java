package kontor.testrunner;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** One machine's share of the test classes. It depends only on their names and groups, so all machines agree. */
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

    /** Deals the classes out in turn, because those of one group and package take similar times. */
    Map<TestClass, Group> of(Map<TestClass, Group> all) {
        var sorted = all.entrySet().stream()
                .sorted(Map.Entry.<TestClass, Group>comparingByValue()
                        .thenComparing(Map.Entry.comparingByKey(Comparator.comparing(TestClass::id))))
                .toList();
        var share = new LinkedHashMap<TestClass, Group>();
        for (int i = number - 1; i < sorted.size(); i += count) {
            share.put(sorted.get(i).getKey(), sorted.get(i).getValue());
        }
        return share;
    }
}

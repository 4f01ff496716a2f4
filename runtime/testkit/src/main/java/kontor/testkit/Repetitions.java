package kontor.testkit;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Counts the bodies of steps that the plays of one story execute: their effects are real, and no play takes them back. */
final class Repetitions {
    private final Map<String, Count> steps = new TreeMap<>();
    private int plays;

    private record Count(long total, long mostForOneKey) {
        Count plus(Count other) {
            return new Count(total + other.total, Math.max(mostForOneKey, other.mostForOneKey));
        }
    }

    void add(Playthrough play) {
        plays++;
        play.outside().executed().stream()
                .collect(groupingBy(Function.identity(), counting()))
                .forEach((execution, times) -> steps.merge(execution.step(), new Count(times, times), Count::plus));
    }

    /** Returns a sentence for each step whose body was executed. */
    List<String> notes() {
        return steps.entrySet().stream()
                .map(step -> "the body of " + step.getKey() + " ran "
                        + times(step.getValue().total()) + " in " + plays
                        + " plays of the story, in one of them "
                        + times(step.getValue().mostForOneKey())
                        + " with the same key; answering(...) takes its place")
                .toList();
    }

    private static String times(long count) {
        return count == 1 ? "once" : count + " times";
    }
}

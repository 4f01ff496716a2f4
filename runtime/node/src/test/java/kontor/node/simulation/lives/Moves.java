package kontor.node.simulation.lives;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the runs that have moved or stayed, for the releases that made a single edit to their program. */
final class Moves {
    private final List<Choice> choices = new ArrayList<>();

    private record Choice(Edit edit, @Nullable String stays) {}

    /** Counts a run, given the reason why it stays, if any. */
    void count(List<Edit> edits, @Nullable String stays) {
        if (edits.size() == 1) {
            choices.add(new Choice(edits.getFirst(), stays));
        }
    }

    void addAll(Moves others) {
        choices.addAll(others.choices);
    }

    /** Returns the percentage of runs that have moved under some edits; 0 if no run has met them. */
    long percent(Predicate<Edit> edits) {
        return 100 * moved(edits) / Math.max(1, under(edits).count());
    }

    private long moved(Predicate<Edit> edits) {
        return under(edits).filter(choice -> choice.stays() == null).count();
    }

    private Stream<Choice> under(Predicate<Edit> edits) {
        return choices.stream().filter(choice -> edits.test(choice.edit()));
    }

    private String line(String title, Predicate<Edit> edits) {
        return "%-26s%5d of %5d move\n"
                .formatted(title, moved(edits), under(edits).count());
    }

    @Override
    public String toString() {
        var text = new StringBuilder(line("all harmless edits", edit -> edit.isHarmless));
        for (var edit : Edit.values()) {
            text.append(line(edit.name(), edit::equals));
            if (edit.isHarmless) {
                under(edit::equals)
                        .flatMap(choice -> Stream.ofNullable(choice.stays()))
                        .distinct()
                        .limit(3)
                        .forEach(reason -> text.append(reason.indent(4)));
            }
        }
        return text.toString();
    }
}

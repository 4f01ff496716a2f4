package kontor.testrunner;

import java.util.List;
import java.util.stream.IntStream;

/** A line of one of the runner's tables, without its comment. The first has the number 1. */
record Line(int number, String content) {
    /** Returns the lines that have content. */
    static List<Line> in(String text) {
        var lines = text.replace("\uFEFF", "").lines().toList();
        return IntStream.range(0, lines.size())
                .mapToObj(index -> new Line(
                        index + 1, lines.get(index).replaceFirst("#.*", "").strip()))
                .filter(line -> !line.content.isEmpty())
                .toList();
    }
}

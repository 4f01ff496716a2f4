package kontor.node.cli.terminal;

import java.io.PrintWriter;
import java.util.List;
import java.util.function.Supplier;
import kontor.node.transfer.Questions;
import kontor.node.transfer.Unclear;
import org.jspecify.annotations.Nullable;

/** Asks the user at the terminal. */
public final class Prompt implements Questions {
    private final PrintWriter err;
    private final Supplier<@Nullable String> lines;

    /** Prints questions to {@code err} and reads answers from {@code lines}, which returns null at the end of input. */
    public Prompt(PrintWriter err, Supplier<@Nullable String> lines) {
        this.err = err;
        this.lines = lines;
    }

    @Override
    public int choose(String question, List<String> answers, String option) {
        err.println(Text.plain(question));
        for (int i = 0; i < answers.size(); i++) {
            err.println("  " + (i + 1) + "  " + Text.plain(answers.get(i)));
        }
        while (true) {
            err.print("1 to " + answers.size() + ", or nothing to stop: ");
            err.flush();
            var line = lines.get();
            if (line == null || line.isBlank()) {
                throw new Unclear(question + "; " + option);
            }
            var answer = line.strip();
            for (int i = 0; i < answers.size(); i++) {
                if (answer.equals(Integer.toString(i + 1))) {
                    return i;
                }
            }
        }
    }
}

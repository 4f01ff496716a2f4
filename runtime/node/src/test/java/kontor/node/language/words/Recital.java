package kontor.node.language.words;

import java.time.Instant;
import java.util.List;
import kontor.sdk.Noun;
import kontor.sdk.Verb;

/**
 * The execution of a drawn program.
 *
 * @param lines what it has noted, in order
 */
@Noun
public record Recital(String id, List<String> lines) {
    /** Starts the program that a seed draws. */
    @Verb
    public record Begun(String id, long seed, boolean isTimed, boolean hasChoices) {}

    /** Continues it at a statement. */
    @Verb
    public record Resumed(String id, Begun begun, Instant began, int from) {}

    /** Cancels it. */
    @Verb
    public record Halted(String id) {}

    /** The two events for which a program waits. */
    @Verb({"cued", "prompted"})
    public record Cue(String id, int number) {}

    /** A command that takes some days. */
    @Verb(value = "rest", reply = Rested.class)
    public record Rest(String id, int days) {}

    public record Rested(int days) {}
}

package kontor.testkit.words;

import java.util.List;
import kontor.sdk.Noun;
import kontor.sdk.Verb;

/**
 * The subject of a workflow pattern.
 *
 * @param lines what its runs have noted, in order
 */
@Noun
public record Matter(String id, List<String> lines) {
    /** Starts the sample of this name. */
    @Verb
    public record Opened(String id, String sample) {}

    /** The signals of the samples. */
    @Verb({"approved", "rejected", "cancelled", "added", "closed", "started", "stopped"})
    public record Signal(String id, String text) {}

    /** Continues a sample with a state. */
    @Verb({"resumed", "collected"})
    public record State(String id, String sample, int round, String text) {}

    /** Commands that work for some hours. */
    @Verb(
            value = {"work", "enter", "check"},
            reply = Worked.class)
    public record Work(String id, String text, int hours) {}

    public record Worked(String text) {}
}

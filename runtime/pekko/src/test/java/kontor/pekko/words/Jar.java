package kontor.pekko.words;

import java.util.List;
import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import org.jspecify.annotations.Nullable;

/**
 * A jar that can be made large.
 *
 * @param id its id
 * @param count how often something was done with it
 * @param label anything
 * @param layers what was put into it
 */
@Noun
public record Jar(String id, long count, @Nullable Object label, List<String> layers) {
    /**
     * Something is done with a jar.
     *
     * @param jar the jar
     * @param amount bytes or milliseconds
     */
    @Verb({
        "stuffed",
        "weighed",
        "swept",
        "hurried",
        "awaited",
        "labelled",
        "renewed",
        "counted",
        "inspected",
        "rationed",
        "divided",
        "rushed",
        "shelved",
        "poured",
        "emptied"
    })
    public record Use(@Subject String jar, int amount) {}

    /**
     * Asks for a text.
     *
     * @param jar the jar
     * @param bytes how long it is
     * @param millis how long the answer takes
     */
    @Verb(value = "report", reply = Text.class)
    public record Report(@Subject String jar, int bytes, int millis) {}

    /**
     * An answer.
     *
     * @param text its text
     */
    public record Text(String text) {}
}

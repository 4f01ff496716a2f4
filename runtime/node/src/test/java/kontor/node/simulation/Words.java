package kontor.node.simulation;

import java.time.Duration;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The steps that name words of the vocabulary. Each release implements them in its own names. */
public interface Words {
    /** Appends an entry to a ledger. */
    void book(String ledger, String entry);

    @Nullable
    String nameOf(String member);

    void awaitBell(String member, Duration timeout);

    void ask(Job job);

    /** Sends a job to the last of the rules that listen to events. */
    void passOn(Job job);

    /** Starts a run for each member, with their id and name. */
    void eachMember(BiConsumer<String, @Nullable String> body);
}

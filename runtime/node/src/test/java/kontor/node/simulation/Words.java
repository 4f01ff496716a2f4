package kontor.node.simulation;

import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The steps that name words of the vocabulary. Each release implements them in its own names. */
public interface Words {
    /** The ledger that gets the stamps of all transactions. */
    String REGISTER = "register";

    /** Appends an entry to a ledger. */
    void book(String ledger, String entry);

    /** Appends an entry to a ledger, and a stamp to a member's card and to the register, all or nothing. Returns the card's stamps. */
    List<String> transact(String ledger, String entry, String member, String stamp);

    /** Gives a member a card unless they have one. */
    void issueCard(String member);

    /** Appends a stamp to a member's card if the card has this holder. */
    void stampIfHeld(String member, String holder, String stamp);

    @Nullable
    String nameOf(String member);

    void awaitBell(String member, Duration timeout);

    void ask(Job job);

    /** Sends a job to the last of the rules that listen to events. */
    void passOn(Job job);

    /** Starts a run for each member, with their id and name. */
    void eachMember(BiConsumer<String, @Nullable String> body);
}

package kontor.kernel.personal;

import java.time.Instant;
import java.util.List;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.model.NounModel;
import org.jetbrains.annotations.ApiStatus;

/**
 * The names under which data is assigned to a person. They are stored, so their forms never change.
 *
 * <ul>
 *   <li>A hash of noun and id is the name of that person's key.
 *   <li>{@code Noun/id} is a reference: the persons that this entity belongs to, which only the store knows.
 *   <li>{@code ~} and a hash is the key of a message that does not say whose data it has.
 * </ul>
 */
public final class Persons {
    private static final String ANONYMOUS = "~";

    private Persons() {}

    /** Returns the person name of an entity. */
    public static String of(NounModel noun, String id) {
        return of(noun.firstName(), id);
    }

    /** Returns the person name of an entity, by the first name of its noun. */
    @ApiStatus.Internal
    public static String of(String noun, String id) {
        return Ids.hash("person", noun, id);
    }

    /** Returns the name that stands for the persons to whom an entity belongs. */
    @ApiStatus.Internal
    public static String reference(NounModel noun, String id) {
        return reference(noun.firstName(), id);
    }

    static String reference(String noun, String id) {
        return noun + "/" + id;
    }

    public static boolean isReference(String person) {
        return person.indexOf('/') >= 0;
    }

    /**
     * Returns the persons of entities that belong to each other, and so to nobody else: each of them counts as a person. The result is
     * empty unless {@code next} is among the references that have been followed so far.
     */
    @ApiStatus.Internal
    public static List<String> inCycle(List<String> followed, String next) {
        return followed.stream()
                .dropWhile(reference -> !reference.equals(next))
                .map(reference -> reference.split("/", 2))
                .map(parts -> of(parts[0], parts[1]))
                .toList();
    }

    static String anonymous(Message message) {
        // A rule's message has an id of its own, and is stamped again when it arrives.
        return message.source().equals(Message.RUNS)
                ? anonymous(message.id())
                : anonymous(message.id(), message.accepted());
    }

    static String anonymous(String messageOfRule) {
        return ANONYMOUS + Ids.hash("message", messageOfRule);
    }

    static String anonymous(String message, Instant accepted) {
        return ANONYMOUS + Ids.hash("message", message, accepted.toString());
    }

    /** Whether this names the key of a message rather than a person. */
    public static boolean isAnonymous(String person) {
        return person.startsWith(ANONYMOUS);
    }

    /** Returns the name of a person's key. The person must not be a reference. */
    public static String key(String person) {
        return isAnonymous(person) ? person.substring(ANONYMOUS.length()) : person;
    }
}

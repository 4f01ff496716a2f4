package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.message.Message;
import kontor.kernel.run.StepArguments;
import kontor.kernel.run.StepRecord;

/** Tells which messages of a batch a step is about, by the words that only one of them has. */
public final class Mentions {
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}\\p{N}]+");

    // Messages are known by their data: a step cannot tell two with the same data apart.
    private final Map<String, Set<JsonNode>> owners = new HashMap<>();
    private final Set<JsonNode> present;
    private final Set<String> subjects;

    public Mentions(List<Message> present, List<Message> departed) {
        this.present = present.stream().map(Message::data).collect(Collectors.toSet());
        this.subjects = present.stream().map(Message::subject).collect(Collectors.toCollection(HashSet::new));
        departed.forEach(message -> subjects.remove(message.subject()));
        Stream.concat(present.stream(), departed.stream())
                .map(Message::data)
                .forEach(data -> words(data)
                        .forEach(word -> owners.computeIfAbsent(word, _ -> new HashSet<>())
                                .add(data)));
    }

    /** The messages that a step names, including those that have left the batch. */
    Set<JsonNode> in(String target, JsonNode request) {
        return Stream.concat(words(idOf(target)), words(request))
                .map(word -> owners.getOrDefault(word, Set.of()))
                .filter(found -> found.size() == 1)
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
    }

    /** Those of these messages that are still in the batch. */
    Set<JsonNode> present(Set<JsonNode> messages) {
        return messages.stream().filter(present::contains).collect(Collectors.toSet());
    }

    /** Whether an earlier step was made for the messages of a new one, and for others that have left the batch. */
    boolean hasShortened(StepRecord earlier, Set<JsonNode> about) {
        var named = in(earlier.target(), StepArguments.without(earlier));
        return !about.isEmpty() && named.size() > about.size() && about.equals(present(named));
    }

    /** Whether a step with these messages is certainly about the whole list, and not about one of its elements. */
    boolean areAll(Set<JsonNode> messages) {
        return present.size() > 1 && messages.containsAll(present);
    }

    /** Whether a step's entity is the subject of a message in the batch, and of none that has left it. */
    boolean isOfPresentSubject(String target) {
        return subjects.contains(idOf(target));
    }

    private static String idOf(String target) {
        int slash = target.indexOf('/');
        return slash < 0 ? "" : target.substring(slash + 1);
    }

    private static Stream<String> words(JsonNode value) {
        return value.isTextual() || value.isNumber()
                ? words(value.asText())
                : value.valueStream().flatMap(Mentions::words);
    }

    private static Stream<String> words(String text) {
        return WORD.matcher(text).results().map(found -> found.group());
    }
}

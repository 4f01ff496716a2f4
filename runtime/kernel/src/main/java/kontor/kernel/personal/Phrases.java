package kontor.kernel.personal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Finds known phrases in JSON. A phrase matches if all its words occur, in any order and case.
 *
 * @param <T> the type of a phrase's owner
 */
final class Phrases<T> {
    /** An address, a date or a number with its punctuation is one word. */
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}\\p{N}]++(?:[@._+:-][\\p{L}\\p{M}\\p{N}]++)*+");

    private final Map<Set<String>, Set<T>> owners = new HashMap<>();
    private final Map<String, List<Set<String>>> byLongestWord = new HashMap<>();

    /** Adds a phrase, and returns all its owners. */
    Set<T> add(Set<String> words, T owner) {
        var known = owners.computeIfAbsent(words, _ -> new HashSet<>());
        if (known.isEmpty()) {
            var longest =
                    words.stream().max(Comparator.comparingInt(String::length)).orElseThrow();
            byLongestWord.computeIfAbsent(longest, _ -> new ArrayList<>()).add(words);
        }
        known.add(owner);
        return known;
    }

    /** Returns the owners of each phrase that occurs in these words. */
    List<Set<T>> among(Set<String> words) {
        return words.stream()
                .flatMap(word -> byLongestWord.getOrDefault(word, List.of()).stream())
                .filter(words::containsAll)
                .map(phrase -> owners.getOrDefault(phrase, Set.of()))
                .toList();
    }

    /** The words of a text, in lower case. */
    static Set<String> words(String text) {
        var words = new HashSet<String>();
        var found = WORD.matcher(text.toLowerCase(Locale.ROOT));
        while (found.find()) {
            words.add(found.group());
        }
        return words;
    }

    /** Returns the words of all strings, numbers and member names in a value. */
    static Set<String> words(JsonNode value) {
        var words = new HashSet<String>();
        leaves(value, leaf -> words.addAll(words(leaf.asText())));
        names(value, words);
        return words;
    }

    private static void names(JsonNode value, Set<String> words) {
        value.fieldNames().forEachRemaining(name -> words.addAll(words(name)));
        value.forEach(part -> names(part, words));
    }

    /** Visits the strings and numbers in a value. */
    static void leaves(JsonNode value, Consumer<JsonNode> consumer) {
        if (value.isTextual() || value.isNumber()) {
            consumer.accept(value);
        }
        value.forEach(part -> leaves(part, consumer));
    }
}

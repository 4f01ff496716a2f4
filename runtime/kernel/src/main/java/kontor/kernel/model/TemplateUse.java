package kontor.kernel.model;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The files that some email templates consist of, and the names that they may read. */
@ApiStatus.Internal
public final class TemplateUse {
    /** Stands for a text that cannot be read. UTF-16 that is read as UTF-8 contains it too. */
    public static final String UNREADABLE = "\0";

    private static final Pattern TAG = Pattern.compile("\\{\\{.*?}}|\\{%.*?%}", Pattern.DOTALL);
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}_]+");
    private static final Pattern INCLUSION = Pattern.compile(
            "\\{%-?\\s*(?:include|extends|import|embed|from)\\b(?:\\s*['\"]([^'\"#]+)['\"]\\s*(?:-?%}|with|as|import))?");

    private final Source source;
    private final Set<String> files = new TreeSet<>();
    private final Set<String> words = new TreeSet<>();
    private final Map<String, Optional<String>> texts = new HashMap<>();
    private boolean isComplete = true;

    /** A place with template files. */
    @FunctionalInterface
    public interface Source {
        /** Returns the text of a file such as {@code welcome.txt}, or at least its tags; null if there is no such file. */
        @Nullable
        String text(String file);
    }

    public TemplateUse(Collection<String> templates, Source source) {
        this.source = source;
        for (var template : templates) {
            require(template + ".txt");
            var _ = read(template + ".html");
        }
    }

    /** Returns a text without its prose. */
    public static String tagsOf(String text) {
        return TAG.matcher(text).results().map(MatchResult::group).collect(Collectors.joining());
    }

    private void require(@Nullable String file) {
        if (file == null || !read(file)) {
            isComplete = false;
        }
    }

    private boolean read(String file) {
        var text = source.text(file);
        texts.put(file, Optional.ofNullable(text));
        if (text != null && files.add(file)) {
            isComplete &= !text.contains(UNREADABLE);
            WORD.matcher(tagsOf(text)).results().forEach(word -> words.add(word.group()));
            INCLUSION.matcher(text).results().forEach(other -> require(other.group(1)));
        }
        return text != null;
    }

    /** Whether the source still has the same files, so that reading them again would give the same result. */
    boolean isCurrent() {
        return texts.entrySet().stream()
                .allMatch(file -> file.getValue().equals(Optional.ofNullable(source.text(file.getKey()))));
    }

    public Set<String> files() {
        return files;
    }

    public Set<String> words() {
        return words;
    }

    /** Returns false if there may be more files and words, because a file is missing or unreadable, or its name is computed. */
    public boolean isComplete() {
        return isComplete;
    }
}

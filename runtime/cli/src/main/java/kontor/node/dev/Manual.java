package kontor.node.dev;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;

/** The manual that comes with an installation. Its index, {@code docs/README.md}, names the topics. */
@ApiStatus.Internal
public final class Manual {
    private static final String INDEX = "README.md";
    private static final Pattern ENTRY = Pattern.compile("- \\[(.+?)]\\((.+?\\.md)\\): (.*)");
    private static final Pattern LINK = Pattern.compile("\\[((?:[^\\[\\]`]|`[^`]*`)+)]\\(([\\w./-]+\\.md)(#[^)]*)?\\)");

    private static final String UNLESS_COMMAND = ", or is refused if it answers a command";

    private final Path folder;
    private final List<Page> pages = new ArrayList<>();

    /**
     * A page of the index.
     *
     * @param topic the shortest name by which it is found: that of its file, after its folder if an earlier page has the same
     * @param part the heading under which the index lists it
     */
    public record Page(String topic, Path file, String part, String title, String description) {}

    /** Reads the index in a folder. */
    public Manual(Path folder) {
        this.folder = folder;
        var part = "";
        for (var line : read(folder.resolve(INDEX)).lines().toList()) {
            var entry = ENTRY.matcher(line);
            if (line.startsWith("## ")) {
                part = line.substring("## ".length());
            } else if (entry.matches()) {
                var file = folder.resolve(entry.group(2)).normalize();
                if (Files.isRegularFile(file)) {
                    pages.add(new Page(topicOf(entry.group(2)), file, part, entry.group(1), entry.group(3)));
                }
            }
        }
    }

    /** Refused with KON-1950 if the installation is not found, or has no manual. */
    public static Manual installed() {
        var installation = Installation.find();
        return of(installation)
                .orElseThrow(() -> new KontorException(
                        Code.INCOMPLETE_INSTALLATION,
                        "there is no docs/README.md in " + installation.folder()
                                + "; unpack the archive again as a whole"));
    }

    static Optional<Manual> of(Installation installation) {
        return Optional.of(installation.folder().resolve("docs"))
                .filter(docs -> Files.isRegularFile(docs.resolve(INDEX)))
                .map(Manual::new);
    }

    private String topicOf(String link) {
        var path = withoutAffixes(link).replaceFirst("/readme$", "");
        var name = path.substring(path.lastIndexOf('/') + 1);
        return pages.stream().anyMatch(page -> page.topic().equals(name)) ? path : name;
    }

    private static String withoutAffixes(String link) {
        return link.strip()
                .toLowerCase(Locale.ROOT)
                .replaceFirst("^(\\.{1,2}/|docs/)+", "")
                .replaceFirst("(\\.md)?(#.*)?$", "");
    }

    public List<Page> pages() {
        return List.copyOf(pages);
    }

    /** Returns the file that a topic, a title or a link names, such as {@code timers}, or {@code docs/backup.md#restore} from an error message. */
    public Optional<Path> find(String given) {
        var wanted = withoutAffixes(given).replace(' ', '-');
        // Reference pages share their words with the guides, which come first.
        return first(page -> page.topic().equals(wanted))
                .or(() -> Optional.of(wanted)
                        .filter(path -> path.matches("[a-z][a-z0-9/-]*"))
                        .map(path -> folder.resolve(path + ".md"))
                        .filter(Files::isRegularFile))
                .or(() -> first(page -> page.title().equalsIgnoreCase(given.strip())))
                .or(() -> first(page -> Stream.of(page.topic().split("[/-]", -1))
                        .anyMatch(word -> word.equals(wanted) || word.equals(wanted + "s"))));
    }

    private Optional<Path> first(Predicate<Page> test) {
        return pages.stream().filter(test).map(Page::file).findFirst();
    }

    /** Returns the pages whose titles or descriptions mention a word, or else those whose texts do. */
    public List<Page> mentioning(String word) {
        var mention = Pattern.compile(word.strip(), Pattern.LITERAL | Pattern.CASE_INSENSITIVE)
                .asPredicate();
        var described = pages.stream()
                .filter(page -> mention.test(page.title() + " " + page.description()))
                .toList();
        return described.isEmpty()
                ? pages.stream().filter(page -> mention.test(read(page.file()))).toList()
                : described;
    }

    /** Returns a page's Markdown, in which each link to another page names its topic. */
    public String text(Path file) {
        return LINK.matcher(read(file))
                .replaceAll(link -> Matcher.quoteReplacement(pages.stream()
                        .filter(page -> page.file()
                                .equals(file.resolveSibling(link.group(2)).normalize()))
                        .findFirst()
                        .map(page -> "[" + link.group(1) + "](" + page.topic() + ")")
                        .orElse(link.group())));
    }

    /** Returns the rows of the tables in {@code errors.md} that explain a code, each with a line for each column. */
    public List<String> explanations(String code) {
        var found = new ArrayList<String>();
        var heads = List.<String>of();
        for (var line : text(folder.resolve("errors.md")).lines().toList()) {
            var cells =
                    line.startsWith("| ") ? List.of(line.substring(1).split("(?<!\\\\)\\|", -1)) : List.<String>of();
            if (heads.isEmpty() || !line.startsWith("|")) {
                heads = cells;
            } else if (!cells.isEmpty() && cells.getFirst().contains(code)) {
                var text = new StringBuilder();
                for (int i = 0; i < Math.min(heads.size(), cells.size()); i++) {
                    if (!cells.get(i).isBlank()) {
                        text.append(heads.get(i).strip() + ": "
                                + cells.get(i).strip().replace("¹", UNLESS_COMMAND) + "\n");
                    }
                }
                found.add(text.toString());
            }
        }
        return found;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

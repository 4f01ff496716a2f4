package kontor.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The page of all keys and the file that users edit are generated from the declaration. */
class GeneratedFilesTest {
    private static final Path ROOT = Path.of("../..");
    private static final String MARK =
            "<!-- The rest is generated from kontor-defaults.conf by GeneratedFilesTest. -->\n";
    private static final String HEADER = """
            # Configuration of a Kontor node, with every key and its default. Your file needs only the keys that you change.
            # Usage: ./kontor run --conf conf/kontor.conf
            # The environment variable after a key overrides it. For a key that names a file, a variable whose name does not end with _FILE
            # holds the file's content. Never put secrets in this file. "<name>" is a name of your choice. See docs/configuration.md.
            # In Kontor's sources this file is generated from kontor-defaults.conf.
            """;

    private static final Pattern KEYS = Pattern.compile("(?ms)^kontor \\{$.*?^}\n");
    /** Matches a placeholder with its keys or its value. */
    private static final Pattern ENTRY = Pattern.compile("(?m)^( +)\"<\\w+>\" (= .*|\\{$(?s:.*?)^\\1})");
    /** The indentation of an example in a comment. */
    private static final String EXAMPLE = "   ";

    @Test
    void thePageListsTheDeclaredKeys() throws IOException {
        var written = Files.readString(ROOT.resolve("docs/configuration.md"));
        var declared = ConfigFactory.parseResources(Declaration.RESOURCE);
        var page = new StringBuilder(written.substring(0, written.indexOf(MARK)) + MARK + "\n");
        var sections = new LinkedHashMap<String, String>();
        section("", declared.getObject("kontor"), sections);
        page.append(sections.keySet().stream()
                .map(title -> "[" + title + "](#" + title.replace(".", "") + ")")
                .collect(Collectors.joining(" · ", "", "\n")));
        sections.forEach((title, text) -> page.append("\n### " + title + "\n" + text));
        page.append("\n## Other variables\n\n| Variable | Description |\n|---|---|\n");
        Declaration.members(declared.getObject("variables"))
                .forEach(one -> page.append(
                        "| `" + one.getKey() + "` | " + one.getValue().unwrapped() + " |\n"));

        assertIsCurrent("docs/configuration.md", page.toString());
    }

    @Test
    void theFileForUsersHasTheDeclaredKeys() throws IOException {
        var file = new StringBuilder(HEADER);
        for (var resource : Collections.list(getClass().getClassLoader().getResources(Declaration.RESOURCE))) {
            try (var in = resource.openStream()) {
                KEYS.matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8))
                        .results()
                        .forEach(keys -> file.append(withoutPlaceholders(keys.group())));
            }
        }

        assertIsCurrent("conf/kontor.conf", file.toString());
    }

    private static void assertIsCurrent(String name, String generated) throws IOException {
        var folder = Path.of("target/configuration").toAbsolutePath();
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), generated);
        assertThat(Files.readAllLines(ROOT.resolve(name)))
                .as("%s is generated from kontor-defaults.conf; in the root run: cp -r %s/* .", name, folder)
                .containsExactlyElementsOf(generated.lines().toList());
    }

    // In a user's file a placeholder would be an entry.
    private static String withoutPlaceholders(String keys) {
        return ENTRY.matcher(keys)
                .replaceAll(
                        entry -> Matcher.quoteReplacement(entry.group().replaceAll("(?m)^" + entry.group(1), "$0# ")));
    }

    // A section with a comment has a table of its own; the keys of any other are rows of the enclosing one.
    private static void section(String path, ConfigObject section, Map<String, String> sections) {
        var title = path.isEmpty() ? "general" : path;
        sections.put(title, "");
        var text = new StringBuilder(path.isEmpty() ? "" : meaning(section) + "\n");
        var examples = comments(section).filter(line -> line.startsWith(EXAMPLE));
        examples.forEach(line -> text.append("```hocon\nkontor." + path + " { " + line.strip() + " }\n```\n"));
        text.append("\n| Key | Default | Variable | Description |\n|---|---|---|---|\n");
        var builtIn = new ArrayList<String>();
        rows(path, section, text, builtIn, sections);
        if (!builtIn.isEmpty()) {
            text.append("\n| Built-in entry | Keys |\n|---|---|\n" + String.join("", builtIn));
        }
        sections.put(title, text.toString());
    }

    private static void rows(
            String path, ConfigObject section, StringBuilder rows, List<String> builtIn, Map<String, String> sections) {
        for (var member : Declaration.members(section)) {
            var at = path.isEmpty() ? member.getKey() : path + "." + member.getKey();
            if (!(member.getValue() instanceof ConfigObject inner)) {
                rows.append(row(at, member.getValue()));
            } else if (Declaration.OF_NODE.named().containsKey(path)
                    && !Declaration.PLACEHOLDER.matcher(member.getKey()).matches()) {
                builtIn.add("| `" + member.getKey() + "` | " + values(path, inner) + " |\n");
            } else if (meaning(inner).isEmpty()) {
                rows(at, inner, rows, builtIn, sections);
            } else {
                section(at, inner, sections);
            }
        }
    }

    private static String values(String section, ConfigObject entry) {
        return Declaration.OF_NODE.ofEntries(section).keySet().stream()
                .filter(entry::containsKey)
                .map(key -> key + " " + shown(entry.get(key)))
                .collect(Collectors.joining(", "));
    }

    private static String row(String path, ConfigValue usual) {
        assertThat(meaning(usual)).as("the comment above %s", path).isNotEmpty();
        var key = DeclaredKey.of(path, usual);
        var variables = Stream.of(key.variable(), key.contentVariable())
                .filter(one -> !one.isEmpty())
                .map(one -> "`" + one + "`" + (one.equals(key.contentVariable()) ? "¹" : ""))
                .collect(Collectors.joining(", "));
        return ("| `" + path + "` | " + shown(usual) + " | " + variables + " | " + meaning(usual) + " |\n")
                .replace("  ", " ");
    }

    private static String shown(ConfigValue value) {
        var text = switch (value.valueType()) {
            case NULL -> "";
            case LIST ->
                value.render(ConfigRenderOptions.concise()).replace("[]", "").replace(",", ", ");
            default -> value.atKey("value").getString("value");
        };
        return text.isEmpty() ? "" : "`" + text + "`";
    }

    private static String meaning(ConfigValue value) {
        return comments(value)
                .filter(line -> !line.startsWith(EXAMPLE))
                .filter(DeclaredKey.VARIABLES.asMatchPredicate().negate())
                .map(String::strip)
                .collect(Collectors.joining(" "))
                .replaceAll("docs/([\\w/-]+\\.md(#[\\w-]+)?)", "[$1]($1)");
    }

    private static Stream<String> comments(ConfigValue value) {
        return value.origin().comments().stream();
    }
}

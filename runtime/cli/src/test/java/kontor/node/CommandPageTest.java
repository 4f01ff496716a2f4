package kontor.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** {@code docs/cli.md} and the help describe the commands that exist, with the options that they have. */
class CommandPageTest {
    private static final Pattern NAME = Pattern.compile("`([a-z-]+)`");
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])(--[a-z][a-z-]*)");
    private static final Pattern CALL = Pattern.compile("kontor ([a-z-]+)((?: [^`\n|#;&)]*)?)");
    private static final List<String> OF_A_CHECKOUT = List.of("test", "setup", "lint", "format", "bench");

    private final CommandLine kontor = Main.commandLine();
    private final Map<String, CommandLine> commands = kontor.getSubcommands();

    /** A row of a table of commands, with the paragraph that introduces the table. */
    private record Row(List<String> commands, String purpose, String introduction) {}

    private static List<Row> rows() throws IOException {
        var rows = new ArrayList<Row>();
        var blocks = Files.readString(Path.of("../../docs/cli.md")).split("\n\n", -1);
        for (int i = 1; i < blocks.length; i++) {
            if (blocks[i].startsWith("| Command |") && !blocks[i - 1].startsWith("A source checkout")) {
                for (var line : blocks[i].lines().skip(2).toList()) {
                    var cells = line.split("\\|", 3);
                    rows.add(new Row(found(NAME, cells[1]), cells[2], blocks[i - 1]));
                }
            }
        }
        return rows;
    }

    private static List<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }

    private List<String> options(String command) {
        return Stream.concat(Stream.of(commands.get(command)), commands.get(command).getSubcommands().values().stream())
                .flatMap(line -> line.getCommandSpec().optionsMap().keySet().stream())
                .toList();
    }

    @Test
    void thePageListsEachCommandOnce() throws IOException {
        assertThat(rows().stream().flatMap(row -> row.commands().stream()))
                .containsExactlyInAnyOrderElementsOf(commands.keySet().stream()
                        .filter(name -> !name.equals("help"))
                        .toList());
    }

    @Test
    void aCommandHasTheOptionsOfItsRowAndOfItsTable() throws IOException {
        for (var row : rows()) {
            for (var command : row.commands()) {
                assertThat(options(command))
                        .as(command)
                        .containsAll(found(OPTION, row.purpose()))
                        .containsAll(found(OPTION, row.introduction()));
            }
        }
    }

    @Test
    void aCommandThatCanOpenTheStoreStandsInATableThatSaysSo() throws IOException {
        for (var row : rows()) {
            for (var command : row.commands()) {
                var options = options(command);
                if (options.contains("--url") && options.contains("--data")) {
                    assertThat(row.introduction() + row.purpose()).as(command).contains("--data");
                }
            }
        }
    }

    @Test
    void everyCallInTheManualUsesOptionsThatExist() throws IOException {
        var unknown = new ArrayList<String>();
        try (var files = Files.walk(Path.of("../../docs"))) {
            for (var page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                CALL.matcher(Files.readString(page))
                        .results()
                        .filter(call -> commands.containsKey(call.group(1))
                                && !call.group(1).equals("docs"))
                        .forEach(call -> found(OPTION, call.group(2)).stream()
                                .filter(option -> !options(call.group(1)).contains(option))
                                .forEach(option -> unknown.add(page + ": " + call.group(1) + " " + option)));
            }
        }
        assertThat(unknown).isEmpty();
    }

    @Test
    void theHelpListsEachCommandOnceInAGroupAndBeginsWithNew() {
        var help = kontor.getUsageMessage(CommandLine.Help.Ansi.OFF);
        assertThat(found(Pattern.compile("(?m)^  ([a-z-]+)  "), help))
                .containsExactlyInAnyOrderElementsOf(commands.keySet())
                .startsWith("new", "dev");
        assertThat(help)
                .contains("\nWrite a business:\n", "\nBack up and restore:\n")
                .contains(OF_A_CHECKOUT);
    }
}

package kontor.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;

class NeededCommandsTest {
    @Test
    void aCommandIsAddedAlone() {
        assertThat(addedFor("list", "Account")).containsOnly("help", "list");
    }

    @ParameterizedTest
    @ValueSource(strings = {"help", "completion", "--help", "lsit"})
    void helpCompletionAndAMisspeltCommandKnowAllCommands(String first) {
        assertThat(addedFor(first)).hasSize(Commands.all().size() + 1).isEqualTo(addedFor());
    }

    private static Set<String> addedFor(String... arguments) {
        var line = new CommandLine(CommandSpec.create()).addSubcommand(new HelpCommand());
        return Commands.addTo(line, arguments).getSubcommands().keySet();
    }
}

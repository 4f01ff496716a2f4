package kontor.node.cli;

import java.util.Locale;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints the shell completion script for Kontor's commands and options. */
@Command(
        name = "completion",
        description = {
            "Print a shell script that completes commands, options and their values.",
            "",
            "It completes kontor, ./kontor, and any other path that ends in /kontor."
        },
        footer = {
            "",
            "Examples:",
            "  ./kontor completion bash > ~/.local/share/bash-completion/completions/kontor",
            "  source <(./kontor completion bash)   (in this shell only)",
            "  echo 'source <(/path/to/kontor completion zsh)' >> ~/.zshrc"
        })
final class CompletionCommand extends BaseCommand {
    /** The supported shells, named as on the command line. */
    enum Shell {
        BASH,
        ZSH;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(index = "0", paramLabel = "bash|zsh", description = "The shell to print the script for.")
    private Shell shell = Shell.BASH;

    @Override
    int execute() {
        // Picocli's script serves both shells: in zsh it turns on the emulation of bash completion.
        var kontor = commandLine().getParent();
        out().print(AutoComplete.bash(kontor.getCommandName(), kontor));
        return ExitCode.OK;
    }
}

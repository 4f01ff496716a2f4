package kontor.node.cli;

import java.util.LinkedHashMap;
import java.util.List;
import picocli.CommandLine.Help;

/** Lists the commands in the help by what they are for, beginning with those that a newcomer needs. */
final class CommandGroups {
    private static final List<Group> GROUPS = List.of(
            new Group("Write a business", "new dev docs client"),
            new Group("Run and deploy", "run doctor check backtest forecast keys schema"),
            new Group("Send and read", "send events list get history replay"),
            new Group("Operate runs", "runs retry cancel wake jobs schedules pause resume"),
            new Group("Manage data", "import export upload download forget purge retention verify rebuild"),
            new Group("Back up and restore", "backup restore after-restore abandoned use-as move"),
            new Group("Get help", "help completion"));

    private record Group(String title, String names) {}

    private CommandGroups() {}

    static String render(Help help) {
        var text = new StringBuilder();
        for (var group : GROUPS) {
            var commands = new LinkedHashMap<String, Help>();
            for (var name : group.names().split(" ", -1)) {
                if (help.subcommands().get(name) instanceof Help command) {
                    commands.put(name, command);
                }
            }
            if (!commands.isEmpty()) {
                text.append(help.createHeading("%n%s:%n", group.title())).append(help.commandList(commands));
            }
        }
        return text.toString();
    }
}

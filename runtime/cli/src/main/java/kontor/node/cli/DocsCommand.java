package kontor.node.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import kontor.node.cli.terminal.Screen;
import kontor.node.cli.terminal.TextTable;
import kontor.node.dev.Manual;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints a page of the installed manual. */
@Command(
        name = "docs",
        description = "Print a guide of this version, explain an error code, or list the topics.",
        footer = {
            "",
            "Examples:",
            "  ./kontor docs timers",
            "  ./kontor docs reference/rules | less",
            "  ./kontor docs KON-2414",
            "  ./kontor docs --list"
        })
final class DocsCommand extends BaseCommand {
    @Parameters(paramLabel = "TOPIC", description = "A topic, a page as a link or an error names it, or an error code.")
    private final List<String> words = new ArrayList<>();

    @Option(names = "--list", description = "List the topics, or only those that mention TOPIC.")
    private boolean list;

    @Override
    int execute() {
        var manual = Manual.installed();
        var topic = String.join(" ", words).strip();
        if (topic.isEmpty()) {
            printTopics(manual.pages());
        } else if (!list && topic.matches("(?i)kon-\\d{4}")) {
            explain(manual, topic.toUpperCase(Locale.ROOT));
        } else {
            manual.find(topic)
                    .filter(_ -> !list)
                    .ifPresentOrElse(file -> out().print(manual.text(file)), () -> suggest(manual, topic));
        }
        return ExitCode.OK;
    }

    private void explain(Manual manual, String code) {
        var explanations = manual.explanations(code);
        if (explanations.isEmpty()) {
            throw usage("this version has no error " + code + "; kontor docs errors lists the codes");
        }
        out().print(String.join("\n", explanations));
    }

    private void suggest(Manual manual, String topic) {
        var pages = manual.mentioning(topic);
        if (pages.isEmpty()) {
            throw usage("the manual has no topic '" + topic
                    + "', and no page mentions it; kontor docs --list shows the topics");
        } else if (list) {
            printTopics(pages);
        } else if (pages.size() == 1) {
            out().print(manual.text(pages.getFirst().file()));
        } else {
            throw usage("the manual has no topic '" + topic + "'; these mention it: "
                    + pages.stream().map(Manual.Page::topic).collect(Collectors.joining(", ")));
        }
    }

    private void printTopics(List<Manual.Page> pages) {
        var table = new TextTable("", "");
        var part = "";
        for (var page : pages) {
            if (!page.part().equals(part)) {
                part = page.part();
                table.row(part.toUpperCase(Locale.ROOT), "");
            }
            table.row("  " + page.topic(), page.description());
        }
        table.print(out(), Screen.width());
    }
}

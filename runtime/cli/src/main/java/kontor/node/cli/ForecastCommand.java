package kontor.node.cli;

import kontor.kernel.message.Wire;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.whatif.ForecastView;
import kontor.node.whatif.Fenced;
import kontor.node.whatif.Forecast;
import kontor.node.whatif.ForecastReport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the work that a business has already promised. */
@Command(
        name = "forecast",
        description = {
            "Predict the emails, external calls and writes of the coming days, assuming that no new message arrives."
                    + " Nothing is changed or sent.",
            "",
            "Queries a running node, or reads the store with --data or --conf."
        },
        footer = {
            "",
            "Examples:",
            "  ./kontor forecast --days 60",
            "  ./kontor forecast --data data --days 90 --html forecast.html",
            "  ./kontor forecast --subject ada@example.com"
        })
final class ForecastCommand extends WhatIfCommand {
    @Mixin
    private final FolderOptions folder = new FolderOptions();

    @Option(names = "--days", paramLabel = "N", description = "The number of days; 30 by default.")
    private int days = 30;

    @Option(
            names = "--subject",
            paramLabel = "ID",
            description = "Show only the runs about this id, the runs that they cause, the writes to it and the"
                    + " emails sent to it.")
    private @Nullable String subject;

    @Override
    int run(NodeClient client) {
        if (days < 1 || days > Forecast.MAX_DAYS) {
            throw usage("--days is " + days + "; expected 1 to " + Forecast.MAX_DAYS);
        }
        requireWritablePage();
        var progress = Progress.logged(err());
        var report = usesStore(folder) ? ofStore(progress) : ofNode(client, progress);
        progress.clear();
        show(report, ForecastView.of(report));
        return ExitCode.OK;
    }

    private ForecastReport ofStore(Progress progress) {
        var config = folder.config();
        return Fenced.inCommand(fence -> StoredProduction.use(
                config,
                (production, release) -> Forecast.of(production, release, days, subject, fence, progress::update)));
    }

    private ForecastReport ofNode(NodeClient client, Progress progress) {
        while (true) {
            var answer = client.get(ApiPath.of("forecast").with("days", days).with("subject", subject));
            if (!answer.has("progress")) {
                return Wire.of(answer, ForecastReport.class);
            }
            progress.update(Text.plain(answer.get("progress").asText()));
        }
    }
}

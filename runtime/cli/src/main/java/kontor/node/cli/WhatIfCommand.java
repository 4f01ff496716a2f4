package kontor.node.cli;

import java.nio.file.Path;
import kontor.kernel.model.Json;
import kontor.node.cli.whatif.HtmlPage;
import kontor.node.cli.whatif.ReportFiles;
import kontor.node.cli.whatif.Sheet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command whose report is printed as tables or JSON, and can be written as a page. */
abstract class WhatIfCommand extends NodeCommand {
    @Option(names = "--html", paramLabel = "FILE", description = "Also write the report as an HTML page with charts.")
    private @Nullable Path html;

    /** Refuses, before the work begins, a page that could not be written at its end. */
    final void requireWritablePage() {
        ReportFiles.requireWritable(html);
    }

    final void show(Object report, Sheet sheet) {
        if (json()) {
            printJson(Json.of(report));
        } else {
            sheet.print(out());
        }
        if (html != null) {
            ReportFiles.write(html, HtmlPage.of(sheet));
        }
    }
}

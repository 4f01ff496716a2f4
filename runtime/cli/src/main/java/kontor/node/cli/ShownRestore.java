package kontor.node.cli;

import java.io.PrintWriter;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import kontor.node.restore.RestoreProgress;

/** Shows the progress of a restore in a terminal, without the control characters that the name of a file may have. */
final class ShownRestore implements RestoreProgress {
    private final Progress progress;

    ShownRestore(PrintWriter err) {
        this.progress = new Progress(err);
    }

    @Override
    public void update(String text) {
        progress.update(Text.plain(text));
    }

    @Override
    public void done(String text) {
        progress.done(Text.plain(text));
    }

    @Override
    public void clear() {
        progress.clear();
    }
}

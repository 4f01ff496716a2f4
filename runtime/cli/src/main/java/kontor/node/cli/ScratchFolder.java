package kontor.node.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kontor.node.config.NodeConfig;
import kontor.node.internal.Folders;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** A temporary folder for commands that only read a store. Opening an embedded store writes to it, so they open a copy. */
final class ScratchFolder {
    private ScratchFolder() {}

    @FunctionalInterface
    interface Work<T> {
        T in(Path folder) throws IOException;
    }

    /** Runs the work in a new folder and deletes the folder. Refused with KON-3005 when it cannot be written. */
    static <T> T use(NodeConfig config, Work<T> work) {
        try {
            var folder = Files.createTempDirectory("kontor-copy");
            try {
                return work.in(folder);
            } finally {
                Folders.delete(folder);
            }
        } catch (IOException e) {
            throw new KontorException(
                    Code.FOLDER_UNUSABLE,
                    "the store in " + config.data() + " cannot be copied to the temporary folder: " + e
                            + "; make room there, or ask a node with --url",
                    e);
        }
    }
}

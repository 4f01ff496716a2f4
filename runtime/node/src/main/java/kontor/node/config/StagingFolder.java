package kontor.node.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kontor.files.PrivateFiles;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * The file that switches the continuous backup of a staging system off. The store knows that it is one, too, but would already have claimed
 * its destination by the time that can be read. Internal.
 */
public final class StagingFolder {
    private static final String NAME = "staging";

    private StagingFolder() {}

    static boolean isMarked(Path data) {
        return Files.exists(data.resolve(NAME));
    }

    /** Marks a data folder durably, or removes the mark. Refused with KON-3005. */
    public static void mark(Path data, boolean isStaging) {
        var file = data.resolve(NAME);
        try {
            if (isStaging) {
                Files.writeString(
                        file, "This store is a staging system, so backup.to is ignored. See ./kontor help use-as.\n");
            } else if (!Files.deleteIfExists(file)) {
                return;
            }
            PrivateFiles.syncName(file);
        } catch (IOException e) {
            throw new KontorException(
                    Code.FOLDER_UNUSABLE,
                    file + " cannot be written: " + e + "; check the disk and the folder's owner",
                    e);
        }
    }
}

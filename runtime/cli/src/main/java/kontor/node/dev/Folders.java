package kontor.node.dev;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Deletes folders recursively.
 *
 * @deprecated it has no part in the development server's interface
 */
@Deprecated
public final class Folders {
    private Folders() {}

    /** Deletes a folder with everything in it, if it exists. */
    public static void delete(Path folder) throws IOException {
        kontor.node.internal.Folders.delete(folder);
    }
}

package kontor.store.embedded.log;

import java.nio.file.Path;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The refusal (KON-3004) of a damaged database file or log. */
public final class Corruption {

    private Corruption() {}

    public static KontorException at(Path file, long offset, String problem) {
        return new KontorException(
                Code.STORE_DAMAGED,
                file + " is damaged at byte " + offset + ": " + problem
                        + ". Keep a copy of the folder, then restore the last backup; to continue with what can still be read and"
                        + " lose the rest, set kontor.store.accept-loss = true");
    }
}

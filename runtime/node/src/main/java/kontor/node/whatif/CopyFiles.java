package kontor.node.whatif;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import kontor.kernel.file.FileStore;
import kontor.kernel.file.NewFile;
import kontor.kernel.model.FileForm;
import kontor.sdk.KontorException;
import kontor.sdk.StoredFile;
import kontor.sdk.spi.Code;
import kontor.virtual.RehearsalFiles;
import org.jspecify.annotations.Nullable;

/**
 * The files of a copy: those of production, and in memory those that its runs create. A file that the copy cannot read ends the run with
 * KON-1983, which a rule cannot catch, so that the report never takes that for the rule's own decision.
 */
final class CopyFiles implements FileStore {
    /** Stands for a file in the result of a step that was not executed. */
    static final String MADE_UP = FileForm.PREFIX + "0".repeat(32);

    private final FileStore created = new RehearsalFiles();
    private final Set<String> createdIds = ConcurrentHashMap.newKeySet();
    private final ProductionFiles production;
    private final boolean isOfPast;

    /** In the past, a file that is missing now may have existed. */
    CopyFiles(ProductionFiles production, boolean isOfPast) {
        this.production = production;
        this.isOfPast = isOfPast;
    }

    @Override
    public StoredFile.About put(NewFile file, InputStream content) {
        var about = created.put(file, content);
        createdIds.add(about.id());
        return about;
    }

    @Override
    public StoredFile.About about(String id) {
        if (id.equals(MADE_UP)) {
            return new StoredFile.About(id, "made up", "application/octet-stream", 0, "");
        }
        return createdIds.contains(id) ? created.about(id) : read(id, production::about);
    }

    @Override
    public InputStream open(String id) {
        if (id.equals(MADE_UP)) {
            throw new KontorException(
                    Code.FILE_NOT_IN_COPY,
                    "the file comes from a step that was not executed, so its content is unknown");
        }
        if (createdIds.contains(id)) {
            return created.open(id);
        }
        return new FilterInputStream(read(id, production::open)) {
            @Override
            public int read() {
                var one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) {
                try {
                    return in.read(bytes, offset, length);
                } catch (IOException | RuntimeException e) {
                    throw unreadable(id, e);
                }
            }
        };
    }

    @Override
    public String link(String id, Duration validity) {
        return "https://kontor.invalid/files/" + about(id).id();
    }

    @Override
    public @Nullable String uploader(String id) {
        throw new KontorException(Code.FILE_NOT_IN_COPY, "the simulation does not know who has uploaded " + id);
    }

    private <T> T read(String id, Function<String, T> reading) {
        try {
            return reading.apply(id);
        } catch (KontorException e) {
            throw !isOfPast && Code.fateOf(e.code()) == Code.Fate.ANSWER ? e : unreadable(id, e);
        } catch (RuntimeException e) {
            throw unreadable(id, e);
        }
    }

    private static KontorException unreadable(String id, Exception cause) {
        return new KontorException(
                Code.FILE_NOT_IN_COPY, "the simulation cannot read " + id + ": " + cause.getMessage(), cause);
    }
}

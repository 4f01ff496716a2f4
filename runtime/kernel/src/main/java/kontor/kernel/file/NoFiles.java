package kontor.kernel.file;

import java.io.InputStream;
import java.time.Duration;
import kontor.sdk.KontorException;
import kontor.sdk.StoredFile;
import kontor.sdk.spi.Code;

/** Stands in where files have no place, and says why at their first use. */
public record NoFiles(String reason) implements ServedFiles {
    /** The files of a part that was started without any. */
    public static final NoFiles GIVEN = new NoFiles("this node was started without files");

    private KontorException refusal() {
        return new KontorException(Code.NO_PLACE_FOR_FILES, reason);
    }

    @Override
    public StoredFile.About put(NewFile file, InputStream content) {
        throw refusal();
    }

    @Override
    public StoredFile.About about(String id) {
        throw refusal();
    }

    @Override
    public InputStream open(String id) {
        throw refusal();
    }

    @Override
    public String link(String id, Duration validity) {
        throw refusal();
    }

    @Override
    public long maxBytes() {
        throw refusal();
    }

    @Override
    public Referrers referrers(String id) {
        throw refusal();
    }

    @Override
    public void expectReference(String id) {
        throw refusal();
    }

    @Override
    public void checkLink(String id, String token) {
        throw refusal();
    }
}

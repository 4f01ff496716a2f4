package kontor.store.content;

import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import kontor.sdk.KontorException;
import kontor.sdk.StoredFile;
import kontor.sdk.spi.Code;

/** A file's content, which withholds its last bytes unless all of it is as it was stored. */
final class CheckedContent extends InputStream {
    private final InputStream content;
    private final StoredFile.About about;
    private final MessageDigest digest = Hashes.sha256();
    private long left;

    CheckedContent(InputStream content, StoredFile.About about) {
        this.content = content;
        this.about = about;
        this.left = about.size();
    }

    @Override
    public int read() throws IOException {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (left == 0 || length == 0) {
            return length == 0 ? 0 : -1;
        }
        int count = content.read(bytes, offset, (int) Math.min(length, left));
        if (count < 0) {
            throw damaged(about.id(), "is shorter than it was");
        }
        digest.update(bytes, offset, count);
        left -= count;
        if (left == 0 && !HexFormat.of().formatHex(digest.digest()).equals(about.sha256())) {
            throw damaged(about.id(), "was altered");
        }
        return count;
    }

    @Override
    public void close() throws IOException {
        content.close();
    }

    static KontorException damaged(String id, String problem) {
        return new KontorException(
                Code.FILE_DAMAGED,
                "the content of " + id + " " + problem
                        + "; check kontor.files.place, or copy the file back from a backup");
    }
}

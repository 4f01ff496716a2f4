package kontor.store.content;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Objects;
import kontor.files.PrivateFiles;
import kontor.kernel.file.NewFile;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** A file's content on the node's own disk, until it is complete and in its place. Closing deletes it. */
final class Spool implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 * 1024;

    private final Path path;

    /** The size and the hash of plain content. */
    record Measures(long size, String sha256) {}

    /** Wraps the stream to the disk. */
    @FunctionalInterface
    interface Encoding {
        OutputStream around(OutputStream disk) throws IOException;
    }

    Spool(Path folder) {
        this.path = folder.resolve(Hashes.randomName());
    }

    Path path() {
        return path;
    }

    /** Writes content. Refused if it is too large (KON-1802), or if its stream fails (KON-1809). */
    Measures fill(InputStream content, Encoding encoding, long maxBytes) {
        var digest = Hashes.sha256();
        var chunk = new byte[CHUNK_BYTES];
        long size = 0;
        try (var disk = open();
                var out = encoding.around(disk)) {
            for (int length; (length = read(content, chunk, size)) > 0; ) {
                size += length;
                if (size > maxBytes) {
                    throw NewFile.tooLarge(maxBytes);
                }
                digest.update(chunk, 0, length);
                out.write(chunk, 0, length);
            }
        } catch (IOException e) {
            throw unusable(e);
        }
        return new Measures(size, HexFormat.of().formatHex(digest.digest()));
    }

    private OutputStream open() throws IOException {
        PrivateFiles.make(Objects.requireNonNull(path.getParent()));
        return new BufferedOutputStream(Files.newOutputStream(path, StandardOpenOption.CREATE_NEW), CHUNK_BYTES);
    }

    /** Fills a chunk with content that follows some bytes, unless it ends before. Refused (KON-1809) if the stream fails. */
    static int read(InputStream content, byte[] chunk, long before) {
        try {
            return content.readNBytes(chunk, 0, chunk.length);
        } catch (IOException e) {
            throw new KontorException(
                    Code.FILE_CUT_OFF,
                    "the file was cut off" + (before == 0 ? "" : " after about " + before + " bytes") + ": "
                            + e.getMessage() + "; nothing was stored, send it again",
                    e);
        }
    }

    @Override
    public void close() {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Deletes the content that a process has left behind, and has last written before a time. */
    static void clear(Path folder, Instant before) {
        try (var files = Files.newDirectoryStream(folder)) {
            for (var file : files) {
                if (Files.getLastModifiedTime(file).toInstant().isBefore(before)) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (NoSuchFileException e) {
            // Nothing was ever spooled, or an upload has just ended; the next call continues.
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private static KontorException unusable(IOException cause) {
        return new KontorException(
                Code.PLACE_AWAY,
                "a file cannot wait in the node's data folder: " + cause + "; check that it has space",
                cause);
    }
}

package kontor.store.embedded.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import kontor.store.embedded.sqlite.LoggedStatements;
import kontor.store.embedded.sqlite.Sqlite;

/**
 * The store's own log, and the source of truth: a write is durable when its entry is in this file. Entries are appended; once the tables
 * have them all, the file is reused from its start. The file is preallocated with zeros, because an fsync that does not change the size
 * takes half the time.
 *
 * <p>An entry consists of a magic number, the CRC-32C of the rest, the log's id, a sequence number, a length and
 * {@link LoggedStatements}.
 */
public final class LogFile implements AutoCloseable {
    private static final int MAGIC = 0xFF4B4C31;
    private static final int CHECKSUM = 4;
    private static final int ID = 8;
    private static final int SEQUENCE = 16;
    private static final int LENGTH = 24;
    private static final int HEADER = 28;

    private static final int GROWTH = 256 * 1024;

    /** Beyond this offset the file is reused from its start. */
    private static final int WRAP_OFFSET = 4 * 1024 * 1024;

    private final Path path;
    private final FileChannel channel;
    private final long id;
    private long offset;
    private long size;

    /** An entry with a valid checksum; {@code end} is the offset after it. */
    public record Entry(long log, long sequence, int end, ByteBuffer statements) {}

    /** An entry could not be written. Unlike a failed fsync, this leaves the log as it was. */
    static final class DiskFullException extends IOException {
        private static final long serialVersionUID = 1L;

        DiskFullException(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    /** Creates a log that appends to an empty file. */
    LogFile(Path path, FileChannel channel, long id) {
        this.path = path;
        this.channel = channel;
        this.id = id;
    }

    /** Returns the path of a database file's log. */
    public static Path of(Path database) {
        return database.resolveSibling(database.getFileName() + "-log");
    }

    /** Appends an entry, and returns a copy of its statements when it is synced to the disk. */
    ByteBuffer append(long sequence, ByteBuffer statements) throws IOException {
        int length = HEADER + statements.remaining();
        var entry = ByteBuffer.allocate(length)
                .putInt(MAGIC)
                .putInt(0)
                .putLong(id)
                .putLong(sequence)
                .putInt(statements.remaining())
                .put(statements.duplicate());
        entry.putInt(CHECKSUM, checksum(entry, 0, length));
        try {
            if (size < offset + length) {
                grow(offset + length + GROWTH);
            }
            write(entry.flip(), offset);
        } catch (IOException e) {
            throw new DiskFullException(e);
        }
        channel.force(false);
        offset += length;
        return entry.slice(HEADER, length - HEADER);
    }

    // Page by page: Linux caches a larger write as one piece, and a later fsync of one entry would handle all of it.
    private void grow(long to) throws IOException {
        var zeros = ByteBuffer.allocate(Sqlite.PAGE_BYTES);
        for (; size < to; size += Sqlite.PAGE_BYTES) {
            write(zeros.clear(), size);
        }
    }

    private void write(ByteBuffer bytes, long at) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes, at + bytes.position());
        }
    }

    private static int checksum(ByteBuffer bytes, int entry, int length) {
        var sum = new CRC32C();
        sum.update(bytes.array(), entry + ID, length - ID);
        return (int) sum.getValue();
    }

    /** Called when the tables have durably committed all entries. */
    void applied() {
        if (offset > WRAP_OFFSET) {
            offset = 0;
        }
    }

    /** Returns all intact entries of a file, including those after damage and those from before the file wrapped around. */
    public static List<Entry> entries(byte[] file) {
        var bytes = ByteBuffer.wrap(file);
        var entries = new ArrayList<Entry>();
        int at = 0;
        while (at + HEADER <= file.length) {
            int length = bytes.getInt(at) == MAGIC ? bytes.getInt(at + LENGTH) : -1;
            if (length >= 0
                    && length <= file.length - at - HEADER
                    && bytes.getInt(at + CHECKSUM) == checksum(bytes, at, HEADER + length)) {
                entries.add(new Entry(
                        bytes.getLong(at + ID),
                        bytes.getLong(at + SEQUENCE),
                        at + HEADER + length,
                        bytes.slice(at + HEADER, length)));
                at += HEADER + length;
            } else {
                at++;
            }
        }
        return entries;
    }

    /** Deletes the log, which a cleanly closed store does not need. */
    void delete() throws IOException {
        close();
        Files.deleteIfExists(path);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}

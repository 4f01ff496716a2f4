package kontor.store.embedded.sqlite;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;
import kontor.files.FileLookup;

/**
 * Reads a write-ahead log (WAL) as SQLite would, and continues past the point where SQLite would stop
 * (<a href="https://www.sqlite.org/fileformat2.html#walformat">file format, section 4</a>).
 *
 * <p>SQLite stops at the first frame with a wrong checksum, and silently drops the rest. After a crash that is correct: the rest belongs
 * to the one transaction that was being written. But each commit is synced before the next begins. So if two commits follow that frame,
 * one of them was acknowledged, and the WAL is damaged.
 */
public final class WalFile {
    private static final int HEADER = 32;
    private static final int FRAME_HEADER = 24;
    private static final int MAGIC = 0x377f0682;

    private final FileChannel channel;
    private final ByteOrder order;
    private final int pageSize;
    private final ByteBuffer frame;
    private int salt1;
    private int salt2;
    private int sum1;
    private int sum2;
    private final boolean headerIsValid;
    private final Set<Integer> markers = new HashSet<>();

    /**
     * The result of reading a WAL.
     *
     * @param frames the number of frames up to the last complete commit
     * @param dropped the number of this WAL's frames after that commit
     * @param lostCommits the number of commits among the dropped frames
     * @param offset the file offset of the first invalid frame; -1 if all are valid
     * @param markers the states of a database file that the WAL belongs to; see {@link WalMarker}
     * @param last where the last complete commit is
     */
    public record Summary(long frames, long dropped, long lostCommits, long offset, Set<Integer> markers, Range last) {
        static final Summary NOTHING = new Summary(0, 0, 0, -1, Set.of(), new Range(0, 0));

        /** Returns whether an acknowledged commit is lost. */
        public boolean lost() {
            return lostCommits > 1;
        }
    }

    /** The bytes of a file from one offset up to another. */
    public record Range(long from, long to) {}

    private WalFile(FileChannel channel, ByteBuffer header, int pageSize) {
        this.channel = channel;
        // The lowest bit of the magic number gives the byte order of the checksums' words.
        this.order = (header.getInt(0) & 1) == 1 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
        this.pageSize = pageSize;
        this.frame = ByteBuffer.allocate(FRAME_HEADER + pageSize);
        this.salt1 = header.getInt(16);
        this.salt2 = header.getInt(20);
        addToChecksum(header, 0, 24);
        this.headerIsValid = (header.getInt(0) & ~1) == MAGIC && sum1 == header.getInt(24) && sum2 == header.getInt(28);
    }

    /** Reads a WAL. A missing one counts as empty. */
    public static Summary read(Path file) throws IOException {
        if (!FileLookup.exists(file) || Files.size(file) < HEADER) {
            return Summary.NOTHING;
        }
        try (var channel = FileChannel.open(file, StandardOpenOption.READ)) {
            var header = ByteBuffer.allocate(HEADER);
            fill(channel, header, 0);
            int page = header.getInt(8);
            // A damaged page size would garble all frames, so they are read with the size that the store always uses.
            boolean possible = page >= 512 && page <= 65536 && Integer.bitCount(page) == 1;
            return new WalFile(channel, header, possible ? page : Sqlite.PAGE_BYTES).scan();
        }
    }

    /**
     * Writes the last commit again. If its fsync has failed, it can be read but will never reach the disk by itself. The next checkpoint
     * would copy it into the database file, and after a power cut the older frames would be replayed over it.
     */
    public static void rewrite(Path file, Range last) throws IOException {
        if (last.from() == last.to()) {
            return;
        }
        try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            var bytes = ByteBuffer.allocate(Sqlite.PAGE_BYTES);
            for (long at = last.from(); at < last.to(); at += bytes.capacity()) {
                fill(channel, bytes, at);
                for (bytes.flip(); bytes.hasRemaining(); ) {
                    channel.write(bytes, at + bytes.position());
                }
            }
            channel.force(false);
        }
    }

    private Summary scan() throws IOException {
        long count = (channel.size() - HEADER) / (FRAME_HEADER + pageSize);
        long next = 0;
        long committed = 0;
        long before = 0;
        if (headerIsValid) {
            while (next < count && load(next) && hasSameSalts() && continuesChecksum()) {
                next++;
                if (frame.getInt(0) == 1) {
                    WalMarker.collect(frame, FRAME_HEADER, markers);
                }
                if (frame.getInt(4) != 0) {
                    before = committed;
                    committed = next;
                }
            }
        }
        var tail = tail(next, count);
        long dropped = next - committed + tail.frames();
        long offset = next < count ? offsetOf(next) : -1;
        return new Summary(
                committed, dropped, tail.commits(), offset, markers, new Range(offsetOf(before), offsetOf(committed)));
    }

    private long offsetOf(long index) {
        return HEADER + index * (FRAME_HEADER + pageSize);
    }

    private record Tail(long frames, long commits) {}

    /** Counts the frames from the first invalid one on that have this WAL's salts. Any others are left over from an earlier WAL. */
    private Tail tail(long from, long count) throws IOException {
        long frames = 0;
        long commits = 0;
        for (long i = from; i < count && load(i); i++) {
            if (!headerIsValid && i == from) {
                // Without a valid header, the first frame's salts identify the WAL.
                salt1 = frame.getInt(8);
                salt2 = frame.getInt(12);
            }
            if (hasSameSalts()) {
                frames++;
                commits += frame.getInt(4) != 0 ? 1 : 0;
            }
        }
        return new Tail(frames, commits);
    }

    private boolean load(long index) throws IOException {
        return fill(channel, frame, offsetOf(index));
    }

    private static boolean fill(FileChannel channel, ByteBuffer buffer, long position) throws IOException {
        buffer.clear();
        while (buffer.hasRemaining()) {
            int read = channel.read(buffer, position + buffer.position());
            if (read < 0) {
                return false;
            }
        }
        return true;
    }

    private boolean hasSameSalts() {
        return frame.getInt(8) == salt1 && frame.getInt(12) == salt2;
    }

    // A frame's checksum continues from that of the previous frame.
    private boolean continuesChecksum() {
        addToChecksum(frame, 0, 8);
        addToChecksum(frame, FRAME_HEADER, pageSize);
        return sum1 == frame.getInt(16) && sum2 == frame.getInt(20);
    }

    private void addToChecksum(ByteBuffer bytes, int from, int length) {
        var words = bytes.duplicate().order(order);
        for (int i = from; i < from + length; i += 8) {
            sum1 += words.getInt(i) + sum2;
            sum2 += words.getInt(i + 4) + sum1;
        }
    }
}

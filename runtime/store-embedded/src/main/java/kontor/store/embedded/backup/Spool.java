package kontor.store.embedded.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import kontor.files.PrivateFiles;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The changes that wait to be shipped, in files that are named after their first position. They are never synced: they outlive a killed
 * process, and whatever else loses them costs a new base. The oldest files give way to the limit and to a disk that fills up.
 */
final class Spool {
    private static final Logger LOG = LoggerFactory.getLogger(Spool.class);
    /** The space that the backup leaves to the store. */
    static final long RESERVE_BYTES = 128L << 20;

    private static final String SUFFIX = ".changes";
    private static final long MAX_FILE_BYTES = 4L << 20;

    private final SpoolFolder folder;
    private final Path database;
    private final long limit;
    private final InstantSource clock;
    /** The files' sizes by their first positions. */
    private final TreeMap<Long, Long> files = new TreeMap<>();

    private @Nullable FileChannel current;
    private long position = -1;
    private long session;
    private boolean closed;
    private boolean failing;
    private final AtomicLong bytes = new AtomicLong();
    private volatile long waitingSince;

    /** The last change as of a time. */
    record Tip(long position, long session, long time) {}

    Spool(SpoolFolder folder, Path database, long limit, InstantSource clock) throws IOException {
        this.folder = folder;
        this.database = database;
        this.limit = limit;
        this.clock = clock;
        for (var file : folder.files(SUFFIX)) {
            var name = String.valueOf(file.getFileName()).replace(SUFFIX, "");
            if (name.matches("\\d{1,18}")) {
                files.put(Long.parseLong(name), Files.size(file));
                bytes.addAndGet(Files.size(file));
            }
        }
        findEnd();
    }

    private void findEnd() throws IOException {
        while (position < 0 && !files.isEmpty()) {
            var in = ByteBuffer.wrap(Files.readAllBytes(file(files.lastKey())));
            for (var change = Change.read(in); change != null; change = Change.read(in)) {
                position = change.position();
                session = change.session();
            }
            if (position < 0) {
                delete(files.lastKey());
            }
        }
    }

    Path file(long first) {
        return folder.path().resolve(first + SUFFIX);
    }

    synchronized Tip tip() {
        return new Tip(position, session, Micros.now(clock));
    }

    /** Makes the next change follow this one. Files that end elsewhere are of no use. */
    synchronized void continueAfter(long position, long session) {
        if (position != this.position || session != this.session) {
            clear();
        }
        this.position = position;
        this.session = session;
    }

    synchronized void append(long position, long session, ByteBuffer statements) {
        append(position, Micros.now(clock), session, statements);
    }

    /** Adds a change. If that fails, it is lacking from the spool, which the reader notices. */
    synchronized void append(long position, long time, long session, ByteBuffer statements) {
        var change = new Change(position, time, session, this.session, statements);
        this.position = position;
        this.session = session;
        if (waitingSince == 0) {
            waitingSince = time;
        }
        try {
            write(change);
            failing = false;
        } catch (IOException | RuntimeException e) {
            if (!failing) {
                LOG.warn("{} cannot be written, so the backup needs a new base: {}", folder.path(), e.toString());
            }
            failing = true;
            clear();
        }
    }

    private void write(Change change) throws IOException {
        var channel = current;
        if (channel == null || files.lastEntry().getValue() >= Math.min(MAX_FILE_BYTES, limit / 4)) {
            closeFile();
            makeRoom();
            channel = PrivateFiles.openEmpty(file(change.position()), database);
            current = channel;
            files.put(change.position(), 0L);
        }
        ByteBuffer[] parts = {change.header(), change.statements().duplicate()};
        for (long left = change.size(); left > 0; ) {
            left -= channel.write(parts);
        }
        files.merge(files.lastKey(), (long) change.size(), Long::sum);
        bytes.addAndGet(change.size());
    }

    private void makeRoom() {
        while (files.size() > 1
                && (bytes() + Math.min(MAX_FILE_BYTES, limit / 4) > limit
                        || (bytes() > 4 * MAX_FILE_BYTES
                                && folder.path().toFile().getUsableSpace() < RESERVE_BYTES))) {
            delete(files.firstKey());
        }
    }

    /** Returns the first position and the size of the file that would hold a change. */
    synchronized Map.@Nullable Entry<Long, Long> fileOf(long position) {
        return files.floorEntry(position);
    }

    /** Reads a part of a file, which may have been deleted. */
    ByteBuffer read(long first, long from, long to) throws IOException {
        try (var channel = FileChannel.open(file(first), StandardOpenOption.READ)) {
            var content = ByteBuffer.allocate(Math.toIntExact(to - from));
            while (content.hasRemaining() && channel.read(content, from + content.position()) >= 0) {
                // The condition reads.
            }
            return content.flip();
        }
    }

    /** Deletes the files that hold nothing after a position. */
    synchronized void discardThrough(long shipped) {
        while (!closed && files.size() > 1 && files.higherKey(files.firstKey()) <= shipped + 1) {
            delete(files.firstKey());
        }
    }

    /** Notes that a restore would reach this end. */
    synchronized void secured(Head.End end) {
        waitingSince = end.position() >= position ? 0 : Math.max(waitingSince, end.complete());
    }

    /** Notes that a restore would lack changes, whether or not any are waiting. */
    synchronized void unsecured() {
        if (waitingSince == 0) {
            waitingSince = Micros.now(clock);
        }
    }

    /** Returns the age of the oldest change that a restore would lack. */
    double lagSeconds() {
        long since = waitingSince;
        return since == 0 ? 0 : Math.max(0, Micros.now(clock) - since) / (double) Micros.SECOND;
    }

    long bytes() {
        return bytes.get();
    }

    private void clear() {
        closeFile();
        while (!files.isEmpty()) {
            delete(files.firstKey());
        }
    }

    private void delete(long first) {
        bytes.addAndGet(-Objects.requireNonNull(files.remove(first)));
        try {
            Files.deleteIfExists(file(first));
        } catch (IOException e) {
            LOG.debug("{} stays until the next start", file(first), e);
        }
    }

    private void closeFile() {
        try (var _ = current) {
            current = null;
        } catch (IOException e) {
            LOG.debug("the reader notices what a file of the spool lacks", e);
        }
    }

    synchronized void close() {
        closed = true;
        closeFile();
    }
}

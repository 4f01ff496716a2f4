package kontor.store.embedded;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;

/** The disk under a log file. It knows which bytes are synced, and fails when it is told to. */
final class FaultyDisk extends FileChannel {
    private static final int SECTOR = 512;

    volatile boolean full;
    volatile boolean syncFails;

    /** Runs on the writer's thread, between the write of an entry and its fsync. */
    volatile Callable<?> beforeSync = () -> true;

    private final Map<Long, byte[]> unsynced = new LinkedHashMap<>();
    private final byte[] synced = new byte[8 << 20];
    private int length;
    private FileChannel file;

    FaultyDisk over(FileChannel real) {
        file = real;
        return this;
    }

    /** The file after a power cut: any of the sectors that were not synced may have reached the disk. */
    byte[] afterPowerCut(Random random) {
        var written = withUnsynced(Arrays.copyOf(synced, length));
        var left = Arrays.copyOf(synced, length);
        double reached = random.nextInt(3) / 2.0;
        for (int at = 0; at < length; at += SECTOR) {
            if (random.nextDouble() < reached) {
                System.arraycopy(written, at, left, at, Math.min(SECTOR, length - at));
            }
        }
        return left;
    }

    private byte[] withUnsynced(byte[] image) {
        unsynced.forEach((at, bytes) -> System.arraycopy(bytes, 0, image, at.intValue(), bytes.length));
        return image;
    }

    @Override
    public int write(ByteBuffer from, long at) throws IOException {
        var bytes = new byte[full ? from.remaining() / 2 : from.remaining()];
        from.get(bytes);
        file.write(ByteBuffer.wrap(bytes), at);
        unsynced.remove(at);
        unsynced.put(at, bytes);
        length = Math.max(length, (int) at + bytes.length);
        if (full) {
            throw new IOException("No space left on device");
        }
        return bytes.length;
    }

    @Override
    public void force(boolean metadata) throws IOException {
        if (syncFails) {
            throw new IOException("Input/output error");
        }
        try {
            beforeSync.call();
        } catch (Exception e) {
            throw new IOException(e);
        }
        withUnsynced(synced);
        unsynced.clear();
    }

    @Override
    protected void implCloseChannel() throws IOException {
        file.close();
    }

    // --- a log needs none of these

    @Override
    public int read(ByteBuffer into) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long read(ByteBuffer[] into, int offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int read(ByteBuffer into, long at) {
        throw new UnsupportedOperationException();
    }

    @Override
    public int write(ByteBuffer from) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long write(ByteBuffer[] from, int offset, int length) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long position() {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileChannel position(long at) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long size() {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileChannel truncate(long size) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferTo(long at, long count, WritableByteChannel target) {
        throw new UnsupportedOperationException();
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long at, long count) {
        throw new UnsupportedOperationException();
    }

    @Override
    public MappedByteBuffer map(MapMode mode, long at, long size) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileLock lock(long at, long size, boolean shared) {
        throw new UnsupportedOperationException();
    }

    @Override
    public FileLock tryLock(long at, long size, boolean shared) {
        throw new UnsupportedOperationException();
    }
}

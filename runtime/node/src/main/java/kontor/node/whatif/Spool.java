package kontor.node.whatif;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import kontor.kernel.message.Wire;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Keeps values in a temporary file that has no name, so that only their places take memory. */
final class Spool implements AutoCloseable {
    private final FileChannel file;
    private long end;

    Spool() {
        try {
            file = FileChannel.open(
                    Files.createTempFile("kontor-backtest", null),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private static KontorException unusable(IOException e) {
        return new KontorException(
                Code.FOLDER_UNUSABLE,
                "the runs of the period cannot be kept in the temporary folder: " + e
                        + "; make room there, or choose a shorter period",
                e);
    }

    /** Adds a value, and returns its place. */
    long add(Object value) {
        var json = Wire.write(value, value.getClass());
        var bytes = ByteBuffer.allocate(Integer.BYTES + json.length)
                .putInt(json.length)
                .put(json)
                .flip();
        long place = end;
        try {
            while (bytes.hasRemaining()) {
                end += file.write(bytes, end);
            }
        } catch (IOException e) {
            throw unusable(e);
        }
        return place;
    }

    <T> T get(long place, Class<T> type) {
        return Wire.read(
                read(place + Integer.BYTES, read(place, Integer.BYTES).getInt(0))
                        .array(),
                type);
    }

    private ByteBuffer read(long place, int length) {
        var bytes = ByteBuffer.allocate(length);
        try {
            while (bytes.hasRemaining()) {
                if (file.read(bytes, place + bytes.position()) < 0) {
                    throw new IOException("the file is cut off");
                }
            }
        } catch (IOException e) {
            throw unusable(e);
        }
        return bytes;
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

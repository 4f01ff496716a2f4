package kontor.node.workbook;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;

/**
 * The texts of all sheets, to which cells refer by number. They are most of a workbook, so they wait in a temporary
 * file, in blocks of which the last used are cached. The file is unlinked at once, so a killed process leaves nothing.
 */
final class SharedStrings implements AutoCloseable {
    private static final int BLOCK = 2048;
    private static final int CACHED_BLOCKS = 512;

    private final XmlPart source;
    private final FileChannel file;
    private final @Nullable Block[] cache = new Block[CACHED_BLOCKS];

    // For each block, and for the end: the number of its first text, and its position in the file.
    private int[] firsts = new int[64];
    private long[] positions = new long[64];
    private int blocks;

    /** Texts in UTF-8, each after its length. */
    private record Block(int number, ByteBuffer bytes) {}

    SharedStrings(XmlPart source) throws IOException {
        this.source = source;
        this.file = FileChannel.open(
                Files.createTempFile("kontor-", ".strings"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Returns a text as the file has it, with escapes. The source is read only as far as needed. */
    String get(int index) throws IOException, XMLStreamException {
        while (index < 0 || index >= firsts[blocks]) {
            if (!copyBlock()) {
                throw new XMLStreamException("a cell refers to text " + index + " of " + firsts[blocks]);
            }
        }
        int found = Arrays.binarySearch(firsts, 0, blocks, index);
        int number = found < 0 ? -found - 2 : found;
        var bytes = block(number);
        int at = 0;
        for (int i = firsts[number]; i < index; i++) {
            at += Integer.BYTES + bytes.getInt(at);
        }
        var text = new byte[bytes.getInt(at)];
        bytes.get(at + Integer.BYTES, text);
        return new String(text, UTF_8);
    }

    private boolean copyBlock() throws IOException, XMLStreamException {
        var bytes = new ByteArrayOutputStream(2 * BLOCK);
        var out = new DataOutputStream(bytes);
        int count = 0;
        for (; bytes.size() < BLOCK && source.next("si"); count++) {
            var text = source.runs().getBytes(UTF_8);
            out.writeInt(text.length);
            out.write(text);
        }
        if (count == 0) {
            return false;
        }
        bytes.writeTo(Channels.newOutputStream(file));
        if (blocks + 1 == firsts.length) {
            firsts = Arrays.copyOf(firsts, 2 * firsts.length);
            positions = Arrays.copyOf(positions, firsts.length);
        }
        firsts[blocks + 1] = firsts[blocks] + count;
        positions[blocks + 1] = positions[blocks] + bytes.size();
        blocks++;
        return true;
    }

    private ByteBuffer block(int number) throws IOException {
        var cached = cache[number % CACHED_BLOCKS];
        if (cached != null && cached.number == number) {
            return cached.bytes;
        }
        var bytes = ByteBuffer.allocate((int) (positions[number + 1] - positions[number]));
        while (bytes.hasRemaining()) {
            if (file.read(bytes, positions[number] + bytes.position()) < 0) {
                throw new EOFException("the temporary file of a workbook's texts was cut");
            }
        }
        if (bytes.capacity() <= 4 * BLOCK) {
            cache[number % CACHED_BLOCKS] = new Block(number, bytes);
        }
        return bytes;
    }

    @Override
    public void close() throws IOException {
        try (source) {
            file.close();
        }
    }
}

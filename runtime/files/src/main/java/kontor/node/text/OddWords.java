package kontor.node.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Samples the words of a file that have bytes outside ASCII. Only they tell encodings apart, and the first may come
 * after a million lines. A full sample still takes a word with a byte that it has not seen.
 */
final class OddWords {
    private static final int MAX_WORDS = 2_000;
    private static final int MAX_LENGTH = 1_000;
    /** No byte below this one is part of a character of two bytes. */
    private static final int FIRST_TRAIL = 0x40;

    private final List<Word> words = new ArrayList<>();
    private final Set<ByteBuffer> known = new HashSet<>();
    private final BitSet bytesSeen = new BitSet();
    private final byte[] word = new byte[MAX_LENGTH];
    private int length;
    private boolean odd;
    private boolean novel;
    private long line = 1;

    /** A word, and the line in which it first occurs. */
    record Word(long line, ByteBuffer bytes) {
        /** Returns the word in an encoding, or null if it is invalid there. */
        @Nullable
        String in(Charset charset) {
            try {
                return charset.newDecoder().decode(bytes.duplicate()).toString();
            } catch (CharacterCodingException _) {
                return null;
            }
        }

        boolean isUtf8() {
            return in(StandardCharsets.UTF_8) != null;
        }
    }

    private OddWords() {}

    static List<Word> of(InputStream in) throws IOException {
        var sample = new OddWords();
        var buffer = new byte[64 * 1024];
        int last = 0;
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            for (int i = 0; i < count; i++) {
                int next = buffer[i] & 0xff;
                sample.accept(next, last);
                last = next;
            }
        }
        sample.endWord();
        return sample.words;
    }

    private void accept(int next, int last) {
        if (next < FIRST_TRAIL || length == MAX_LENGTH) {
            endWord();
        }
        if (next >= FIRST_TRAIL) {
            word[length++] = (byte) next;
        }
        if (next >= 128) {
            odd = true;
            novel |= !bytesSeen.get(next);
            bytesSeen.set(next);
        }
        line += next == '\r' || (next == '\n' && last != '\r') ? 1 : 0;
    }

    private void endWord() {
        if (odd && (novel || words.size() < MAX_WORDS)) {
            var bytes = ByteBuffer.allocate(length).put(word, 0, length).flip();
            if (known.add(bytes)) {
                words.add(new Word(line, bytes));
            }
        }
        length = 0;
        odd = false;
        novel = false;
    }
}

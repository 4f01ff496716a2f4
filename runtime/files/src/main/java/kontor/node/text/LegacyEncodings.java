package kontor.node.text;

import com.ibm.icu.text.CharsetDetector;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.node.text.OddWords.Word;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the encodings of a text that is not Unicode. ICU's detector judges by the statistics of prose, which a table of
 * names has little of, and it knows no encoding of DOS or the Mac. So the {@link Spelling} of each reading narrows the
 * choice first, and the detector decides among the rest.
 */
final class LegacyEncodings {
    private static final Charset WESTERN = Charset.forName("windows-1252");

    /** The more common comes first. */
    private static final List<Charset> CANDIDATES = Stream.of(("windows-1252 windows-1250 windows-1254 windows-1257"
                            + " ISO-8859-2 IBM850 IBM852 x-MacRoman x-MacCentralEurope windows-1251 KOI8-R IBM866"
                            + " windows-1253 ISO-8859-7 windows-1255 windows-1256 x-windows-874 windows-31j EUC-JP"
                            + " GB18030 Big5 EUC-KR")
                    .split(" "))
            .filter(Charset::isSupported)
            .map(Charset::forName)
            .toList();

    /** ICU tells these from their near twins only by bytes that a table seldom has. */
    private static final Map<String, String> TWINS = Map.of(
            "ISO-8859-2", "windows-1250",
            "ISO-8859-7", "windows-1253",
            "ISO-8859-1", "windows-1252",
            "ISO-8859-9", "windows-1254",
            "ISO-8859-8", "windows-1255",
            "ISO-8859-8-I", "windows-1255",
            "Shift_JIS", "windows-31j");

    /** With fewer different words, a reading may be the only plausible one by chance. */
    private static final int ENOUGH_WORDS = 8;

    /** The lead, of 100, that the detector's favourite must have. */
    private static final int LEAD = 15;

    private static final int MAX_OFFERED = 6;

    private final List<Word> words;
    private final List<Reading> readings = new ArrayList<>();

    /**
     * The sampled words in one encoding.
     *
     * @param unusual how many of them are unusual
     * @param confidence the detector's, from 0 to 100
     */
    record Reading(Charset charset, List<String> words, long unusual, int confidence) {}

    LegacyEncodings(List<Word> words) {
        this.words = words;
        var confidences = confidences();
        Map<List<String>, Reading> different = new LinkedHashMap<>();
        for (var charset : CANDIDATES) {
            var text = decoded(charset);
            if (text != null) {
                int confidence = confidences.getOrDefault(TWINS.getOrDefault(charset.name(), charset.name()), 0);
                var same = different.get(text);
                different.put(
                        text,
                        same == null
                                ? new Reading(
                                        charset,
                                        text,
                                        text.stream()
                                                .filter(Spelling::isUnusual)
                                                .count(),
                                        confidence)
                                : new Reading(same.charset, text, same.unusual, Math.max(same.confidence, confidence)));
            }
        }
        readings.addAll(different.values());
        readings.sort(Comparator.comparingLong(Reading::unusual));
    }

    private @Nullable List<String> decoded(Charset charset) {
        var text = new ArrayList<String>();
        for (var word : words) {
            var one = word.in(charset);
            if (one == null) {
                return null;
            }
            text.add(one);
        }
        return text;
    }

    private Map<String, Integer> confidences() {
        var sample = new ByteArrayOutputStream();
        for (var word : words) {
            sample.writeBytes(word.bytes().array());
            sample.write(' ');
        }
        Map<String, Integer> found = new LinkedHashMap<>();
        for (var match : new CharsetDetector().setText(sample.toByteArray()).detectAll()) {
            found.merge(TWINS.getOrDefault(match.getName(), match.getName()), match.getConfidence(), Math::max);
        }
        return found;
    }

    /** Returns the first word that is not UTF-8 in a file that otherwise is, or null if the file is not of that kind. */
    @Nullable
    Word amidUtf8() {
        // Short words of other scripts can be valid UTF-8 by chance.
        long valid = words.stream()
                .map(word -> word.in(StandardCharsets.UTF_8))
                .filter(text -> text != null && !Spelling.isUnusual(text))
                .count();
        var few = valid * 4 < words.size() && (valid == 0 || certain() != null);
        return few
                ? null
                : words.stream().filter(word -> !word.isUtf8()).findFirst().orElse(null);
    }

    /** Returns the reading that needs no question, or null. */
    @Nullable
    Reading certain() {
        if (readings.isEmpty()) {
            return null;
        }
        var best = readings.getFirst();
        if (best.charset.equals(WESTERN) && best.words.stream().noneMatch(Spelling::isGarbled) && !mayBeJapanese()) {
            return best;
        }
        if (words.size() < ENOUGH_WORDS || best.unusual * 10 > words.size()) {
            return null;
        }
        var rivals = readings.stream()
                .filter(one -> one.unusual <= best.unusual + 1 + words.size() / 20)
                .sorted(Comparator.comparingInt(Reading::confidence).reversed())
                .toList();
        var favourite = rivals.getFirst();
        var leads = rivals.size() == 1 || favourite.confidence >= rivals.get(1).confidence + LEAD;
        return leads && favourite.unusual == best.unusual && !favourite.charset.equals(WESTERN) ? favourite : null;
    }

    // Many first bytes of Shift JIS are quotation marks and dashes in Windows-1252, so a few names can pass for
    // punctuation.
    private boolean mayBeJapanese() {
        return words.size() > 1
                && readings.stream().anyMatch(one -> one.charset.name().equals("windows-31j") && one.unusual == 0);
    }

    /** Returns the most plausible readings, the best first. The usual one is among them, for comparison. */
    List<Reading> likely() {
        long most = readings.getFirst().unusual + 1 + words.size() / 5;
        return IntStream.range(0, readings.size())
                .filter(i -> i < 2
                        || (i < MAX_OFFERED && readings.get(i).unusual <= most)
                        || readings.get(i).charset.equals(WESTERN))
                .mapToObj(readings::get)
                .toList();
    }

    /** Returns the index of the word by which a person best tells the likely readings apart. */
    int telling() {
        var likely = likely();
        return IntStream.range(0, words.size())
                .boxed()
                .max(Comparator.<Integer>comparingLong(i -> likely.stream()
                                .map(one -> one.words.get(i))
                                .distinct()
                                .count())
                        .thenComparing(Comparator.reverseOrder()))
                .orElse(0);
    }
}

package kontor.store.packed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import kontor.kernel.message.Cause;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.TransactionLink;
import kontor.kernel.run.StepRecord;
import kontor.seeds.SeededTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The packed forms return what they were given, stay as they are stored, and refuse bytes that were altered. */
final class PackingTest {
    private static final List<String> PIECES =
            List.of("", "0a", "F0", "7", "-", "ü", "🌍", "\ud83c", "\udf0d", "\0", "r1masj242s", "{\"kind\":\"done\"");
    private static final String TRACE = "00-01d75a7b31b9daa105d8d6e502096475-0cf391ee08c223c0-01";

    private final Random random = new Random(1);
    private final Deflation deflation = new Deflation();

    private String text() {
        var text = new StringBuilder();
        random.ints(random.nextInt(5), 0, PIECES.size()).forEach(piece -> text.append(PIECES.get(piece)));
        return text.toString();
    }

    private @Nullable String optionalText() {
        return random.nextInt(4) == 0 ? null : text();
    }

    private Instant time() {
        return switch (random.nextInt(4)) {
            case 0 -> Instant.MIN;
            case 1 -> Instant.MAX;
            case 2 -> Instant.ofEpochMilli(random.nextLong() >> 20);
            default -> Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000));
        };
    }

    private byte[] noise(int length) {
        var bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    @SeededTest(1)
    void anyCauseIsReadAsItWasWritten(long seed) {
        random.setSeed(seed);
        for (int round = 0; round < 2_000; round++) {
            var known = text();
            var cause = new Cause(
                    optionalText(),
                    optionalText(),
                    optionalText(),
                    optionalText(),
                    random.nextBoolean() ? null : random.nextInt(),
                    optionalText(),
                    random.nextBoolean()
                            ? TRACE.replace("01d7", random.nextBoolean() ? "01d7" : "🌍-xy")
                            : optionalText(),
                    optionalText(),
                    random.nextBoolean() ? List.of() : List.of(text(), text()));

            assertThat(PackedCause.read(new Unpacker(PackedCause.of(cause, known)), known))
                    .as("-Dkontor.seed=%d", seed)
                    .isEqualTo(cause);
        }
    }

    @SeededTest(1)
    void anyStepIsReadAsItWasWritten(long seed) {
        random.setSeed(seed);
        for (int round = 0; round < 2_000; round++) {
            var ended = random.nextBoolean() ? null : time();
            var step = new StepText(
                    random.nextInt(), text(), text(), text(), text(), optionalText(), time(), ended, random.nextInt(9));
            var out = new Packer(0);
            step.write(out);
            var in = new Unpacker(out.bytes());

            assertThat(StepText.read(in)).as("-Dkontor.seed=%d", seed).isEqualTo(step);
            assertThat(in.hasMore()).isFalse();
        }
    }

    @Test
    void theStoredBytesOfACauseAndAStepStayAsTheyAre() {
        var out = new Packer(0);
        PackedCause.write(new Cause("m", "T", "r1", "R", 2, null, TRACE), "r1.2", out);
        new StepText(1, "get", "", "0aff", "1", null, Instant.ofEpochMilli(1_001), null, 1).write(out);

        assertThat(HexFormat.of().formatHex(out.bytes()))
                .isEqualTo("00046d" + "0454" + "0200" + "0452" + "0102" + "03" + "0169" + TRACE.replace("-", "")
                        + "0300" + "01" + "0c676574" + "00" + "090aff" + "0431" + "0003" + "0202" + "00" + "01");
    }

    @Test
    void theLinkOfATransactionFollowsACauseWhereAnEarlierReleaseIgnoresIt() {
        var plain = new Cause("m", "T", "r1", "R", 2, null, TRACE);
        var linked = plain.partOf(new TransactionLink(new EntityVersion("N", "i", 3), Map.of()));

        var packed = PackedCause.of(linked, "r1.2");

        assertThat(HexFormat.of().formatHex(packed))
                .isEqualTo(HexFormat.of().formatHex(PackedCause.of(plain, "r1.2")) + "044e" + "0469" + "03");
        assertThat(PackedCause.read(packed, "r1.2")).isEqualTo(linked);
        assertThat(PackedCause.read(new Unpacker(packed), "r1.2")).isEqualTo(plain);
    }

    @Test
    void theDeciderFollowsACauseWithOrWithoutALink() {
        var decided = Cause.ofStep("r1", 2).afterDecisionOf("ada");
        var linked = decided.partOf(new TransactionLink(new EntityVersion("N", "i", 3), Map.of()));

        assertThat(PackedCause.read(PackedCause.of(decided, "r1"), "r1")).isEqualTo(decided);
        assertThat(PackedCause.read(PackedCause.of(linked, "r1"), "r1")).isEqualTo(linked);
    }

    @Test
    void aNewComponentOfAPackedRecordNeedsANewForm() {
        assertThat(Cause.class.getRecordComponents()).hasSize(11);
        assertThat(StepRecord.class.getRecordComponents()).hasSize(9);
    }

    @SeededTest(1)
    void anyValueIsInflatedAsItWasGiven(long seed) {
        random.setSeed(seed);
        for (int round = 0; round < 300; round++) {
            var base = noise(random.nextInt(3) * random.nextInt(20_000));
            var value =
                    Arrays.copyOf(random.nextBoolean() ? base : noise(600), random.nextInt(1 << random.nextInt(17)));

            assertThat(Deflation.inflate(deflation.deflate(value, base), base))
                    .as("-Dkontor.seed=%d", seed)
                    .isEqualTo(value);
        }
    }

    @Test
    void aValueThatItsBaseHoldsTakesAFewBytes() {
        var value = noise(4_000);

        assertThat(deflation.deflate(value, value)).hasSizeLessThan(100);
        assertThat(deflation.deflate(value, Deflation.NO_BASE)).hasSize(1 + value.length);
    }

    @Test
    void anAlteredBaseAnAlteredValueAndOneThatIsCutShortAreRefused() {
        var value = "Welcome to the club. ".repeat(30).getBytes(StandardCharsets.UTF_8);
        var stored = deflation.deflate(value, value);
        var altered = stored.clone();
        altered[altered.length - 1] ^= 1;

        assertThatThrownBy(() -> Deflation.inflate(stored, noise(10))).hasMessageContaining("altered or missing");
        assertThatThrownBy(() -> Deflation.inflate(altered, value)).hasMessageContaining("it is altered");
        assertThatThrownBy(() -> Deflation.inflate(Arrays.copyOf(stored, 9), value))
                .hasMessageContaining("cut short");
        assertThatThrownBy(() -> new Unpacker(new byte[] {40, 1}).text()).hasMessageContaining("cut short");
    }
}

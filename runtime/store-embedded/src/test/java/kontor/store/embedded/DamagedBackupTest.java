package kontor.store.embedded;

import static kontor.store.embedded.BackedUp.ship;
import static kontor.store.embedded.BackedUp.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import kontor.sdk.KontorException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Damage is named, and never looks like the backup's end. */
final class DamagedBackupTest {
    private BackedUp site = new BackedUp(Path.of(""));
    private Path data = Path.of("");

    enum Harm {
        MISSING("is missing"),
        EMPTY("is cut short"),
        CUT("is cut short"),
        ALTERED("is altered");

        final String words;

        Harm(String words) {
            this.words = words;
        }

        void to(Path file) throws IOException {
            var bytes = Files.readAllBytes(file);
            switch (this) {
                case MISSING -> Files.delete(file);
                case EMPTY -> Files.write(file, new byte[0]);
                case CUT -> Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
                case ALTERED -> {
                    bytes[bytes.length - 40] ^= 1;
                    Files.write(file, bytes);
                }
            }
        }
    }

    @BeforeEach
    void threePieces(@TempDir Path root) {
        site = new BackedUp(root);
        data = site.newFolder();
        try (var store = site.open(data)) {
            ship(store, "a", "b", "c");
        }
    }

    private KontorException refusal() {
        var refusal = catchThrowableOfType(KontorException.class, () -> site.restore(null));
        assertThat(refusal).isNotNull();
        assertThat(refusal.code()).isEqualTo("KON-3723");
        return refusal;
    }

    private List<String> thingsAtTheNamedMoment(KontorException refusal) {
        return site.thingsAt(Instant.parse(String.valueOf(refusal.getMessage()).replaceFirst(".*--at ", "")));
    }

    @ParameterizedTest
    @EnumSource
    void aPieceInTheMiddleOrAtTheEndIsNamedWithTheLastMomentThatCanBeReached(Harm harm) throws IOException {
        var pieces = site.items(".log");
        for (int back = 1; back <= 2; back++) {
            var piece = pieces.get(pieces.size() - back);
            var file = site.backup.resolve(piece);
            var intact = Files.readAllBytes(file);
            harm.to(file);

            var refusal = refusal();

            assertThat(refusal).hasMessageContainingAll(piece.replaceFirst("\\d+-\\d+\\.log", ""), harm.words);
            assertThat(thingsAtTheNamedMoment(refusal)).hasSize(3 - back);
            assertThat(site.audit()).singleElement().asString().contains(harm.words);
            Files.write(file, intact);
        }
    }

    @ParameterizedTest
    @EnumSource
    void withoutItsHeadTheEndIsUnknown(Harm harm) throws IOException {
        harm.to(site.backup.resolve("heads/00000001"));

        var refusal = refusal();

        assertThat(refusal).hasMessageContaining("heads/00000001 " + harm.words);
        assertThat(thingsAtTheNamedMoment(refusal)).hasSize(3);
    }

    @ParameterizedTest
    @EnumSource
    void withoutTheOnlyBaseNothingCanBeReached(Harm harm) throws IOException {
        var base = site.items(".base").getFirst();
        harm.to(site.backup.resolve(base));

        assertThat(refusal()).hasMessageContainingAll(base + " " + harm.words, "No moment can be reached");
    }

    @Test
    void anEarlierBaseStandsInForADamagedOneWhichTheAuditNames() throws IOException {
        site.leap = Duration.ofDays(2);
        site.upkeep = Duration.ofMillis(5);
        try (var store = site.open(data)) {
            until(() -> BackedUp.figure(store, "bases_total") == 1);
            ship(store, "d", "e");
        }
        var base = site.items(".base").getLast();
        Harm.ALTERED.to(site.backup.resolve(base));

        assertThat(site.thingsAt(null)).hasSize(5);
        assertThat(site.audit()).singleElement().asString().startsWith(base);
    }

    @Test
    void aPieceUnderTheNameOfAnotherIsNoticed() throws IOException {
        var pieces = site.items(".log");
        Files.write(
                site.backup.resolve(pieces.getLast()),
                Files.readAllBytes(site.backup.resolve(pieces.get(pieces.size() - 2))));

        assertThat(refusal()).hasMessageContaining(pieces.getLast() + " is altered");
    }

    @Test
    void aRunningNodeMakesUpForALostPieceWithANewBase() throws IOException {
        Harm.MISSING.to(site.backup.resolve(site.items(".log").getLast()));
        site.upkeep = Duration.ofMillis(5);
        try (var store = site.open(data)) {
            until(() -> BackedUp.figure(store, "bases_total") == 1);
            ship(store, "d", "e");
        }
        assertThat(site.thingsAt(null)).hasSize(5);
        assertThat(site.audit()).hasSize(1);
    }

    @Test
    void aNewerFormatIsRefusedAsSuch() throws Exception {
        var head = site.backup.resolve("heads/00000001");
        var bytes = ByteBuffer.wrap(Files.readAllBytes(head)).putInt(4, 2);
        var digest = MessageDigest.getInstance("SHA-256");
        digest.update(bytes.slice(0, bytes.limit() - 32));
        var newer = new byte[bytes.limit()];
        bytes.put(bytes.limit() - 32, digest.digest()).get(0, newer);
        Files.write(head, newer);

        assertThatThrownBy(() -> site.restore(null)).hasMessageContaining("is in format 2");
    }
}

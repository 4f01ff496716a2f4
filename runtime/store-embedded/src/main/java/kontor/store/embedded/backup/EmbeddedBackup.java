package kontor.store.embedded.backup;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import kontor.files.PrivateFiles;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.sqlite.SqliteLibrary;
import kontor.store.place.Place;
import kontor.store.spi.ContinuousBackup;
import kontor.store.spi.Diagnosis;
import kontor.store.spi.StoreSite;
import org.jspecify.annotations.Nullable;

/** Reads the continuous backup of an embedded store. */
public record EmbeddedBackup() implements ContinuousBackup {
    @FunctionalInterface
    private interface Way {
        Restored run(Restorer restorer) throws IOException, SQLException;
    }

    @Override
    public Restored restore(Place from, Path folder, @Nullable Instant at, Consumer<String> progress) {
        return build(from, folder, at == null ? Restorer.NEWEST : Micros.of(at), progress, Restorer::restore);
    }

    // A timeline whose head is damaged may be the latest, and a restore of it names the damage.
    @Override
    public Optional<Instant> lastUpTo(Place from, @Nullable Instant at) {
        var catalog = new Catalog(from);
        long limit = Micros.of(at == null ? Instant.now() : at);
        return catalog.timelines().stream()
                .map(timeline -> catalog.intact(Catalog.headName(timeline)))
                .filter(head -> head.isEmpty() || head.get().timeline().begun() <= limit)
                .map(head ->
                        head.map(one -> Math.min(one.end().complete(), limit)).orElse(limit))
                .max(Long::compare)
                .map(Micros::instant);
    }

    @Override
    public List<Instant> abandonedAt(Place from) {
        var all = Recording.all(new Catalog(from));
        return IntStream.range(1, all.size())
                .filter(index -> all.get(index - 1).timeline().restored()
                        && all.get(index).head().hasBase())
                .mapToObj(index -> Micros.instant(all.get(index - 1).timeline().begun() - 1))
                .toList();
    }

    @Override
    public Restored salvage(Place from, Path folder, Consumer<String> progress) {
        return build(from, folder, Restorer.NEWEST, progress, Restorer::salvage);
    }

    private static Restored build(Place from, Path folder, long at, Consumer<String> progress, Way way) {
        var file = folder.resolve("kontor.db");
        try {
            PrivateFiles.make(folder);
            SqliteLibrary.load(folder);
            var restored = way.run(new Restorer(new Catalog(from), file, at, progress));
            SpoolFolder.in(folder).declareRestore();
            return restored;
        } catch (Damage e) {
            throw new KontorException(
                    Code.BACKUP_DAMAGED, "in " + from.address() + ", " + e.text() + ". No moment can be reached", e);
        } catch (FileSystemException | SQLException e) {
            throw unwritable(file, e);
        } catch (IOException e) {
            throw interrupted(from, "reading it into " + folder, e);
        }
    }

    @Override
    public List<String> audit(Place from, Consumer<String> progress) {
        try {
            return Audit.of(new Catalog(from), progress);
        } catch (IOException e) {
            throw interrupted(from, "reading it", e);
        }
    }

    @Override
    public Diagnosis examine(StoreSite site) {
        return Checkup.of(site.data(), Objects.requireNonNull(site.backup()), InstantSource.system());
    }

    @Override
    public void declareRestore(Path folder) {
        try {
            SpoolFolder.in(folder).declareRestore();
        } catch (IOException e) {
            throw unwritable(folder, e);
        }
    }

    @Override
    public boolean isBeingWritten(Place place) {
        var catalog = new Catalog(place);
        try {
            var standing = catalog.standing();
            return standing != null
                    && Ownership.isAlive(standing.head(), catalog, InstantSource.system(), new CountDownLatch(1));
        } catch (Damage e) {
            throw new KontorException(
                    Code.BACKUP_DAMAGED,
                    "in " + place.address() + ", " + e.text() + "; name an empty backup destination",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interrupted(place, "watching it", new InterruptedIOException());
        }
    }

    static KontorException unwritable(Path path, Exception cause) {
        return new KontorException(
                Code.FOLDER_UNUSABLE,
                path + " cannot be written: " + cause + "; check the disk and its free space",
                cause);
    }

    private static KontorException interrupted(Place from, String action, IOException cause) {
        return new KontorException(
                Code.PLACE_AWAY,
                from.address() + " cannot be used: " + action + " failed: " + cause
                        + "; check the connection and the free space, and try again",
                cause);
    }
}

package kontor.store.cut;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cut.Manifest.Piece;
import kontor.store.place.Place;
import org.jspecify.annotations.Nullable;

/** The archives in a backup's place. Each is a folder under {@code archives/}, named after the time at which its copy began. All calls block. */
public final class Archives {
    private static final String FOLDER = "archives/";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern NAME = Pattern.compile("\\d{8}T\\d{6}\\.\\d{3}Z-[0-9a-f]{8}");

    /** Pieces without a manifest stay this long: a backup that has lost its lead may not know it yet. */
    private static final Duration UNFINISHED = Duration.ofDays(1);

    private final Place root;

    /**
     * An archive that has a manifest.
     *
     * @param manifest null if it is cut or altered
     */
    private record Found(String name, @Nullable Manifest manifest) {
        Instant moment() {
            return manifest == null ? began(name) : manifest.moment();
        }
    }

    public Archives(Place root) {
        this.root = root;
    }

    /** Whether no archive has even been begun. */
    public boolean isEmpty() {
        return folders().isEmpty();
    }

    /** Returns the moment of the newest archive, or of the last that is not after an instant, be it damaged. */
    public Optional<Instant> lastUpTo(@Nullable Instant at) {
        return upTo(at).stream().findFirst().map(Found::moment);
    }

    /**
     * Returns the newest archive, or the last one that is not after an instant. Refused with KON-3722 if the place has none, KON-3724 if all
     * are later, and KON-3723 if the manifest is damaged.
     */
    public Manifest choose(@Nullable Instant at) {
        var candidates = upTo(at);
        if (candidates.isEmpty()) {
            var all = found();
            throw all.isEmpty()
                    ? new KontorException(
                            Code.NO_BACKUP,
                            root.address() + " holds no complete backup of a cluster"
                                    + (unfinished().isEmpty()
                                            ? ""
                                            : "; " + unfinished().getLast()))
                    : new KontorException(
                            Code.MOMENT_NOT_IN_BACKUP,
                            "the backup does not reach back to " + at + "; its oldest archive has "
                                    + all.getLast().moment());
        }
        var chosen = candidates.getFirst();
        if (chosen.manifest() == null) {
            throw damaged(manifestProblem(chosen), chosen.name());
        }
        return chosen.manifest();
    }

    /** Reads all archives, and returns a line for each file that is missing, cut or altered. */
    public List<String> audit(Consumer<String> progress) {
        var problems = new ArrayList<String>();
        for (var archive : found()) {
            progress.accept("checking the archive of " + archive.moment());
            problems.addAll(problems(archive));
        }
        return problems;
    }

    /** Returns a line for each folder without a manifest that is newer than all archives. */
    public List<String> unfinished() {
        var last = found().stream().map(Found::name).max(Comparator.naturalOrder());
        return folders().stream()
                .filter(name -> name.compareTo(last.orElse("")) > 0)
                .map(name -> FOLDER + name + "/" + Manifest.FILE
                        + " is missing: that backup was interrupted or is still running, and does not count")
                .toList();
    }

    /** Returns the id of the store whose archives are here. */
    Optional<String> store() {
        return found().stream()
                .flatMap(archive -> Optional.ofNullable(archive.manifest()).stream())
                .map(Manifest::store)
                .filter(id -> !id.isEmpty())
                .findFirst();
    }

    ArchiveWriter begin(Instant now, int pieceBytes) {
        var name = TIME.format(now) + "-" + UUID.randomUUID().toString().substring(0, 8);
        return new ArchiveWriter(root.under(FOLDER + name), name, pieceBytes);
    }

    /** Returns the moment of the oldest archive, be it damaged. */
    public Optional<Instant> oldest() {
        return found().stream().map(Found::moment).min(Comparator.naturalOrder());
    }

    /**
     * Deletes the archives up to an instant, but for the last that is intact, from which that instant is restored. Also deletes old pieces
     * without a manifest. Returns the number of archives.
     */
    int dropBefore(Instant oldest, Manifest kept) {
        var all = found();
        var old = dispensable(all.stream()
                        .filter(archive -> !archive.moment().isAfter(oldest))
                        .toList())
                .stream()
                .filter(archive -> !archive.name().equals(kept.name()))
                .toList();
        var leftovers = new ArrayList<>(folders());
        all.forEach(archive -> leftovers.remove(archive.name()));
        leftovers.removeIf(name -> began(name).isAfter(kept.moment().minus(UNFINISHED)));
        old.forEach(archive -> delete(archive.name()));
        leftovers.forEach(this::delete);
        return old.size();
    }

    // Only reading an archive shows that it is not altered.
    private List<Found> dispensable(List<Found> newestFirst) {
        if (newestFirst.size() < 2) {
            return List.of();
        }
        return newestFirst.stream()
                .filter(archive -> problems(archive).isEmpty())
                .findFirst()
                .map(intact -> newestFirst.stream()
                        .filter(archive -> !archive.equals(intact))
                        .toList())
                .orElse(List.of());
    }

    /** Deletes the manifest first, so that an interruption leaves no damaged archive. */
    void delete(String name) {
        root.delete(FOLDER + name + "/" + Manifest.FILE);
        root.list(FOLDER + name + "/").forEach(item -> root.delete(item.name()));
    }

    /** Returns the address of an archive. */
    public String address(Manifest manifest) {
        return root.under(FOLDER + manifest.name()).address();
    }

    /** Returns the rows of a piece. Refused with KON-3723 if it is damaged. */
    List<Row> rows(Manifest manifest, Piece piece) {
        var content = root.read(path(manifest, piece));
        var problem = problem(manifest, piece, content);
        if (problem.isPresent()) {
            throw damaged(problem.get(), manifest.name());
        }
        return Row.unpack(content.orElseThrow(), piece.rows());
    }

    private List<String> problems(Found archive) {
        var manifest = archive.manifest();
        if (manifest == null) {
            return List.of(manifestProblem(archive));
        }
        var problems = manifest.pieces().stream()
                .flatMap(piece -> problem(manifest, piece, root.read(path(manifest, piece))).stream())
                .toList();
        // A backup may have dropped the archive meanwhile.
        return problems.isEmpty() || read(archive.name()).isPresent() ? problems : List.of();
    }

    private static Optional<String> problem(Manifest manifest, Piece piece, Optional<byte[]> content) {
        var path = path(manifest, piece);
        if (content.isEmpty()) {
            return Optional.of(path + " is missing");
        }
        if (content.get().length < piece.bytes()) {
            return Optional.of(path + " is cut: it has " + content.get().length + " of " + piece.bytes() + " bytes");
        }
        return Manifest.sha256(content.get()).equals(piece.sha256())
                ? Optional.empty()
                : Optional.of(path + " is altered");
    }

    private static String manifestProblem(Found archive) {
        return FOLDER + archive.name() + "/" + Manifest.FILE + " is cut or altered";
    }

    private static String path(Manifest manifest, Piece piece) {
        return FOLDER + manifest.name() + "/" + piece.name();
    }

    private KontorException damaged(String problem, String name) {
        var earlier = found().stream()
                .dropWhile(archive -> !archive.name().equals(name))
                .skip(1)
                .filter(archive ->
                        archive.manifest() != null && problems(archive).isEmpty())
                .findFirst();
        return new KontorException(
                Code.BACKUP_DAMAGED,
                problem + " in " + root.address() + "; "
                        + earlier.map(archive -> "the last moment that can be reached is " + archive.moment()
                                        + ": restore it with --at " + archive.moment())
                                .orElse("no earlier archive is intact"));
    }

    private List<Found> upTo(@Nullable Instant at) {
        return found().stream()
                .filter(archive -> at == null || !archive.moment().isAfter(at))
                .toList();
    }

    /** Returns the archives, the newest first. */
    private List<Found> found() {
        return folders().stream()
                .flatMap(name -> read(name).stream())
                .sorted(Comparator.comparing(Found::moment).reversed())
                .toList();
    }

    private Optional<Found> read(String name) {
        return root.read(FOLDER + name + "/" + Manifest.FILE)
                .map(file -> new Found(
                        name,
                        Manifest.decode(file)
                                .filter(manifest -> manifest.name().equals(name))
                                .orElse(null)));
    }

    private List<String> folders() {
        return root.list(FOLDER).stream()
                .map(item -> item.name().split("/", -1)[1])
                .filter(NAME.asMatchPredicate())
                .distinct()
                .toList();
    }

    private static Instant began(String name) {
        return TIME.parse(name.substring(0, name.indexOf('-')), Instant::from);
    }
}

package kontor.store.content;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Base64;
import java.util.Objects;
import java.util.function.Consumer;
import kontor.kernel.access.Signer;
import kontor.kernel.file.FileStore;
import kontor.kernel.file.FileTypes;
import kontor.kernel.file.NewFile;
import kontor.kernel.file.ServedFiles;
import kontor.kernel.model.FileForm;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.StoredFile;
import kontor.sdk.spi.Code;
import kontor.store.content.FileEntry.Description;
import kontor.store.content.FileEntry.State;
import kontor.store.journal.JournalStore;
import kontor.store.journal.StoreSecret;
import org.jspecify.annotations.Nullable;

/** The files of a node. A file exists once its entry names its content, which is durable by then. */
public final class PlacedFiles implements ServedFiles {
    private static final String LINK = "file link";

    private final FileSettings settings;
    private final FileEntries entries;
    private final SweepQueue sweepQueue;
    private final Signer signer;
    private final FileKeys keys;
    private final InstantSource clock;
    private final Consumer<String> stored;
    private volatile boolean areUsed;

    /**
     * Opens the files of a store.
     *
     * @param stored learns the name of each new content, when it is in the place and before its file exists
     */
    public PlacedFiles(
            FileSettings settings, JournalStore store, FileKeys keys, InstantSource clock, Consumer<String> stored) {
        this.settings = settings;
        this.entries = new FileEntries(store.plain());
        this.sweepQueue = new SweepQueue(store.plain());
        this.signer = StoreSecret.signer(store.plain());
        this.keys = keys;
        this.clock = clock;
        this.stored = stored;
        this.areUsed = store.shared() || entries.areUsed();
    }

    /** False while no write can refer to a file. Another node of a shared store may store the first one at any time. */
    public boolean areUsed() {
        return areUsed;
    }

    // --- storing

    @Override
    public StoredFile.About put(NewFile file, InputStream content) {
        var head = new byte[FileTypes.HEAD_BYTES];
        head = Arrays.copyOf(head, Spool.read(content, head, 0));
        var type = FileTypes.of(file, head);
        var secret = keys.areUsed() ? Hashes.random(32) : null;
        try (var spool = new Spool(settings.spool())) {
            var measures = spool.fill(
                    new SequenceInputStream(new ByteArrayInputStream(head), content),
                    disk -> secret == null ? disk : keys.encrypting(secret, disk),
                    settings.maxBytes());
            var about = new StoredFile.About(
                    idOf(file, type, measures), file.name(), type, measures.size(), measures.sha256());
            var description = new Description(
                    about, secret == null ? null : Base64.getEncoder().encodeToString(secret));
            publish(description, spool.path(), file.uploader());
            return about;
        }
    }

    // An id is signed, or it would confirm a guess at the content of a forgotten file.
    private String idOf(NewFile file, String type, Spool.Measures measures) {
        areUsed = true;
        var key = file.key() == null ? Hashes.randomName() : file.key();
        return FileForm.PREFIX + signer.digits("file id", key, file.name(), type, measures.sha256());
    }

    private void publish(Description description, Path content, @Nullable String uploader) {
        var id = description.about().id();
        if (keys.isDestroyed(id)) {
            throw FileStore.forgotten(id);
        }
        if (begin(id).exists()) {
            return;
        }
        sweepQueue.add(id);
        var name = Contents.newName(id);
        var described = description.secret() == null ? Json.of(description) : keys.seal(id, Json.of(description));
        settings.place().put(name, content);
        stored.accept(name);
        var entry = entries.update(
                id,
                before -> before.state() == State.BEGUN
                        ? FileEntry.stored(name, described, uploader, clock.instant())
                        : before);
        if (!name.equals(entry.content())) {
            settings.place().delete(name);
        }
        requireNotDeleting(id, entry.exists());
    }

    // The entry and its place in the queue come first, so that the sweep finds the content of an attempt that dies, and
    // never touches that of
    // another store.
    private FileEntry begin(String id) {
        var now = clock.instant();
        var entry = entries.update(id, before -> switch (before.state()) {
            case BEGUN, DELETED -> FileEntry.of(State.BEGUN, now);
            case HELD, KEPT, DELETING, FORGOTTEN -> before.usedAt(now);
        });
        requireNotDeleting(id, entry.state() != State.DELETING);
        return entry;
    }

    private static void requireNotDeleting(String id, boolean isUsable) {
        if (!isUsable) {
            throw new KontorException(
                    Code.NODE_UNAVAILABLE, "an earlier copy of " + id + " is being deleted; send it again");
        }
    }

    // --- reading

    @Override
    public StoredFile.About about(String id) {
        return description(id, existing(id)).about();
    }

    @Override
    public InputStream open(String id) {
        var entry = existing(id);
        var description = description(id, entry);
        var content = settings.place()
                .open(Objects.requireNonNull(entry.content()))
                .orElseThrow(() -> keys.isDestroyed(id)
                        ? FileStore.forgotten(id)
                        : CheckedContent.damaged(
                                id, "is not in " + settings.place().address()));
        var secret = description.secret();
        try {
            return new CheckedContent(
                    secret == null
                            ? content
                            : keys.decrypting(Base64.getDecoder().decode(secret), content),
                    description.about());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private FileEntry existing(String id) {
        return required(id, entries.read(id).entry());
    }

    private FileEntry required(String id, FileEntry entry) {
        if (FileForm.ID.matcher(id).matches() && keys.isDestroyed(id)) {
            throw FileStore.forgotten(id);
        }
        if (!entry.exists()) {
            throw FileStore.unknown(id);
        }
        return entry;
    }

    private Description description(String id, FileEntry entry) {
        var json = Objects.requireNonNull(entry.description());
        var plain = json.isTextual() ? keys.open(json) : json;
        if (plain == null) {
            throw FileStore.forgotten(id);
        }
        return Objects.requireNonNull(Json.as(plain, Description.class));
    }

    @Override
    public long maxBytes() {
        return settings.maxBytes();
    }

    // --- references

    @Override
    public Referrers referrers(String id) {
        var entry = existing(id);
        return new Referrers(entry.uploader(), entry.nouns(), entry.verbs());
    }

    // Half of the grace is time enough for the write, and spares most references this one.
    @Override
    public void expectReference(String id) {
        var now = clock.instant();
        var stale = now.minus(settings.grace().dividedBy(2));
        required(id, entries.update(id, entry -> entry.used().isBefore(stale) ? entry.usedAt(now) : entry));
    }

    /** Records references before they are written. An id that names no file is ignored. */
    void record(String id, References.OfFile references) {
        entries.update(id, entry -> entry.with(references, clock.instant()));
    }

    /** Lets the sweep delete a file once no history refers to it. Returns false if its holders are unknown, so that it stays. */
    public boolean release(String id) {
        var state = entries.update(id, entry -> entry.released(clock.instant())).state();
        if (state == State.HELD) {
            sweepQueue.add(id);
        }
        return state != State.KEPT;
    }

    // --- links

    @Override
    public String link(String id, Duration validity) {
        var end = clock.instant().plus(validity).plusMillis(999).truncatedTo(ChronoUnit.SECONDS);
        required(id, entries.update(id, entry -> entry.usedAt(end)));
        return settings.url().get() + "/files/" + id + "/signed/" + signer.token(end, LINK, id);
    }

    @Override
    public void checkLink(String id, String token) {
        var end = signer.timeOf(token, LINK, id)
                .orElseThrow(() -> new KontorException(
                        Code.INVALID_FILE_LINK, "the link is not valid; check that all of it was copied"));
        if (!clock.instant().isBefore(end)) {
            throw new KontorException(
                    Code.INVALID_FILE_LINK, "the link expired at " + end + "; ask its sender for a new one");
        }
    }
}

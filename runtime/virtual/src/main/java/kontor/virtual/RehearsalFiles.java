package kontor.virtual;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import kontor.kernel.file.FileStore;
import kontor.kernel.file.FileTypes;
import kontor.kernel.file.NewFile;
import kontor.kernel.message.Ids;
import kontor.kernel.model.FileForm;
import kontor.sdk.KontorException;
import kontor.sdk.StoredFile;
import kontor.sdk.spi.Code;

/** The files of a rehearsal, in memory. An id follows from the name and the content, so that a crash changes nothing that a test could see. */
public final class RehearsalFiles implements FileStore {
    private final Map<String, Stored> files = new ConcurrentHashMap<>();

    private record Stored(StoredFile.About about, Supplier<InputStream> content) {}

    /** The files that the story has made without a crash, in order, by their step, name and type. */
    private final Map<List<String>, List<StoredFile.About>> made = new ConcurrentHashMap<>();

    private volatile boolean isRepetition;

    /** Begins a play of the story. A repetition gets the files of the first play, because a PDF differs each time that it is made. */
    public void play(boolean repeats) {
        isRepetition = repeats;
        if (!repeats) {
            made.clear();
        }
    }

    @Override
    public StoredFile.About put(NewFile file, InputStream content) {
        var about = store(file, content);
        if (file.key() == null) {
            return about;
        }
        var earlier =
                made.computeIfAbsent(List.of(file.key(), file.name(), about.type()), _ -> new CopyOnWriteArrayList<>());
        if (!isRepetition) {
            earlier.add(about);
        }
        return isRepetition && earlier.size() == 1 ? earlier.getFirst() : about;
    }

    private StoredFile.About store(NewFile file, InputStream content) {
        try {
            var bytes = content.readAllBytes();
            var type = FileTypes.of(file, bytes);
            var hash = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
            var id = FileForm.PREFIX + HexFormat.of().formatHex(Ids.digest(file.name(), type, hash), 0, 16);
            var about = new StoredFile.About(id, file.name(), type, bytes.length, hash);
            files.put(id, new Stored(about, () -> new ByteArrayInputStream(bytes)));
            return about;
        } catch (IOException | NoSuchAlgorithmException e) {
            throw new KontorException(Code.FILE_CUT_OFF, "the content of " + file.name() + " cannot be read: " + e, e);
        }
    }

    /** Adds a file of another store under its own id. */
    public void add(StoredFile.About about, byte[] content) {
        files.put(about.id(), new Stored(about, () -> new ByteArrayInputStream(content)));
    }

    private Stored find(String id) {
        var file = files.get(id);
        if (file == null) {
            throw FileStore.unknown(id);
        }
        return file;
    }

    @Override
    public StoredFile.About about(String id) {
        return find(id).about();
    }

    @Override
    public InputStream open(String id) {
        return find(id).content().get();
    }

    @Override
    public String link(String id, Duration validity) {
        return "https://kontor.invalid/files/" + about(id).id() + "/signed/" + validity;
    }
}

package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.InputStream;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kontor.kernel.file.ApiUploads;
import kontor.kernel.file.FileIds;
import kontor.kernel.file.FileStore;
import kontor.kernel.file.NewFile;
import kontor.kernel.file.ServedFiles;
import kontor.kernel.message.Message;
import kontor.kernel.model.FileForm;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.sdk.KontorException;
import kontor.sdk.RawBody;
import kontor.sdk.StoredFile;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The files as the run of a request to {@code /api} may use them. A customer can name any id, so a file that the request names is usable
 * only if that customer has uploaded it, the rule has found it in an entity, or the rule says that it has checked it. The same holds for
 * an id that the rule has as text, unless the file is one of the staff that no entity holds.
 */
public final class CallerFiles implements FileStore {
    private static final Pattern ESCAPED_ASCII = Pattern.compile("(?:%|\\\\u00)([0-7]\\p{XDigit})");

    private final Supplier<FileStore> store;

    /** The uploader of this caller's files; null if the run does not answer such a request. */
    private final @Nullable String caller;

    // The body of a step uses these sets on its own thread.
    private final Set<String> named;
    private final Set<String> suspected;
    private final Set<String> proven;

    /** A replay skips the body of a step, so these must not decide which further steps the run takes. */
    private final Set<String> suspectedInSteps;

    CallerFiles(Message message, Supplier<FileStore> store) {
        this.store = store;
        this.caller = ApiUploads.isRequest(message)
                ? ApiUploads.uploader(message.data().path("account").textValue())
                : null;
        this.named = newSet();
        this.suspected = newSet();
        this.proven = newSet();
        this.suspectedInSteps = newSet();
        if (caller != null) {
            message.data().properties().stream()
                    .filter(part -> !part.getKey().equals("raw"))
                    .forEach(part -> FileIds.forEachMentioned(part.getValue(), named::add));
            // A text that is too large for the message, or that is not parsed, has only this form.
            if (message.data().hasNonNull("raw")
                    && Json.as(message.data().get("raw"), RawBody.class) instanceof RawBody raw
                    && raw.encoding() != RawBody.Encoding.FILE) {
                var text = raw.text();
                FileIds.forEachMentioned(Json.of(List.of(text, unescaped(text))), named::add);
            }
        }
    }

    /** A rule that parses a form or JSON itself would find an id whose letters are escaped. */
    private static String unescaped(String text) {
        return ESCAPED_ASCII
                .matcher(text)
                .replaceAll(escape ->
                        Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(escape.group(1)))));
    }

    private Set<String> newSet() {
        return caller == null ? Set.of() : ConcurrentHashMap.newKeySet();
    }

    public boolean isEmpty() {
        return named.isEmpty() && suspected.isEmpty();
    }

    /** Whether the caller may have named a file, so that its use depends on who has uploaded it. */
    public boolean isUnproven(String id) {
        return (named.contains(id) || suspected.contains(id)) && !proven.contains(id);
    }

    public void allow(String id) {
        add(proven, id);
    }

    public void suspect(String id) {
        add(suspected, id);
    }

    public void suspectInStep(String id) {
        add(suspectedInSteps, id);
    }

    private void add(Set<String> ids, String id) {
        if (caller != null) {
            ids.add(id);
        }
    }

    /** Allows the files of an entity that the rule has got. */
    void see(Shape shape, JsonNode state) {
        if (caller != null && FileForm.isWithin(shape)) {
            proven.addAll(FileIds.declared(shape, state).values());
        }
    }

    private boolean mayUse(String account, String id, ServedFiles.Referrers file) {
        return ApiUploads.mayUse(account, file) || (!named.contains(id) && ApiUploads.isNobodys(file));
    }

    private FileStore storeFor(String id) {
        var files = store.get();
        if (caller != null
                && (isUnproven(id) || (suspectedInSteps.contains(id) && !proven.contains(id)))
                && files instanceof ServedFiles served
                && !mayUse(caller, id, served.referrers(id))) {
            throw new KontorException(
                    Code.FILE_OF_OTHER_CALLER,
                    "the request may have named " + id
                            + ", which its caller has not uploaded. Read the entity that holds the file first, or call"
                            + " checked() on it once the rule has made sure that the caller may use it");
        }
        return files;
    }

    @Override
    public StoredFile.About put(NewFile file, InputStream content) {
        if (caller == null) {
            return store.get().put(file, content);
        }
        return store.get().put(new NewFile(file.name(), file.type(), file.key(), caller), content);
    }

    @Override
    public StoredFile.About about(String id) {
        return storeFor(id).about(id);
    }

    @Override
    public InputStream open(String id) {
        return storeFor(id).open(id);
    }

    @Override
    public String link(String id, Duration validity) {
        return storeFor(id).link(id, validity);
    }

    @Override
    public @Nullable String uploader(String id) {
        return store.get().uploader(id);
    }
}

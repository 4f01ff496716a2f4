package kontor.store.content;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import kontor.sdk.StoredFile;
import org.jspecify.annotations.Nullable;

/**
 * The store's knowledge of one file.
 *
 * @param content the name of its bytes in the place; null until they are there, and after they are deleted
 * @param description a {@link Description}, or a text that is one in encrypted form
 * @param used the time of its last use; later than the present while a link is valid
 * @param nouns the nouns that have declared it
 * @param verbs the verbs that have declared it
 * @param holders where references to it were stored, and may since have been deleted
 */
record FileEntry(
        State state,
        @Nullable String content,
        @Nullable JsonNode description,
        @Nullable String uploader,
        Instant used,
        Set<String> nouns,
        Set<String> verbs,
        List<Holder> holders) {
    /** A file with more holders is kept for good, so that the attachment of a newsletter costs no write for each mail. */
    static final int MAX_HOLDERS = 64;

    enum State {
        /** Its content is being put into the place. */
        BEGUN,
        /** It stays while it has a holder. */
        HELD,
        /** A history refers to it, so it stays unless it is forgotten or purged. Without holders, its entities are unknown. */
        KEPT,
        /** Nobody may use it, and its content is being deleted. */
        DELETING,
        DELETED,
        /** Its key is destroyed, and its content is deleted, in the backup too. */
        FORGOTTEN
    }

    /**
     * The part of an entry that is personal if the file is.
     *
     * @param secret the key of its content in Base64; null if that is not encrypted
     */
    record Description(StoredFile.About about, @Nullable String secret) {}

    /** Returns an entry that only has a state. */
    static FileEntry of(State state, Instant now) {
        return new FileEntry(state, null, null, null, now, Set.of(), Set.of(), List.of());
    }

    static FileEntry stored(String content, JsonNode description, @Nullable String uploader, Instant now) {
        return new FileEntry(State.HELD, content, description, uploader, now, Set.of(), Set.of(), List.of());
    }

    boolean exists() {
        return state == State.HELD || state == State.KEPT;
    }

    /** Returns the entry of a file whose holders the sweep is to check again, if they are known. */
    FileEntry released(Instant now) {
        return state == State.KEPT && !holders.isEmpty()
                ? new FileEntry(State.HELD, content, description, uploader, now, nouns, verbs, holders)
                : usedAt(now);
    }

    FileEntry usedAt(Instant time) {
        return state == State.HELD && time.isAfter(used)
                ? new FileEntry(state, content, description, uploader, time, nouns, verbs, holders)
                : this;
    }

    /** Returns the entry with the references of one write; an equal one if they add nothing. */
    FileEntry with(References.OfFile references, Instant now) {
        if (!exists()) {
            return this;
        }
        var all = new ArrayList<>(holders);
        references.holders().forEach(holder -> holder.addTo(all));
        var isKept = state == State.KEPT || references.isInHistory() || all.size() > MAX_HOLDERS;
        var next = new FileEntry(
                isKept ? State.KEPT : state,
                content,
                description,
                uploader,
                used,
                union(nouns, references.nouns()),
                union(verbs, references.verbs()),
                isKept ? ofKept(all, references) : all);
        return next.equals(this) ? this : next.usedAt(now);
    }

    /** Returns the holders that the sweep needs after a purge; none if they are unknown or too many. */
    private List<Holder> ofKept(List<Holder> all, References.OfFile references) {
        if ((state == State.KEPT && holders.isEmpty()) || all.stream().noneMatch(Holder::isHistory)) {
            return List.of();
        }
        if (all.size() <= MAX_HOLDERS && !all.contains(Holder.UNLISTED)) {
            return all;
        }
        // A delayed message cannot be searched for. One in an outbox arrives within the grace period.
        var listed = all.stream()
                .filter(holder -> holder.namesEntity()
                        || (holder.kind() == Holder.Kind.UNDERWAY
                                && (references.isDelayed() || holders.contains(holder))));
        var few = Stream.concat(Stream.of(Holder.UNLISTED), listed).distinct().toList();
        return few.size() <= MAX_HOLDERS + 1 ? few : List.of();
    }

    private static Set<String> union(Set<String> some, Set<String> others) {
        var all = new TreeSet<>(some);
        all.addAll(others);
        return all;
    }
}

package kontor.node.move;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import kontor.node.config.FilesSection;
import kontor.node.config.NodeConfig;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.content.BackedUpFiles;
import kontor.store.content.FileCopies;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.personal.ForgottenFiles;
import kontor.store.personal.PersonalSettings;
import kontor.store.place.Place;

/**
 * Takes the files of a store along, for a backup, a restore or a move. For a store that has never had one, no place is needed or touched.
 * Each method returns a sentence about the files whose content was not found, if there are any.
 *
 * @param keys the keys of the store's persons
 * @param spool a local folder through which content passes
 */
public record CarriedFiles(JournalStore store, PersonalSettings keys, Path spool) {
    private static final int MAX_NAMED = 5;

    /** Returns the place of a configuration's files. Refused (KON-1805) if it has none. */
    public static Place placeOf(NodeConfig config) {
        return FilesSection.place(config)
                .orElseThrow(() -> new KontorException(
                        Code.NO_PLACE_FOR_FILES,
                        "the store has files, and the configuration of "
                                + config.store().place() + " has no file storage for them; set"
                                + " kontor.files.place (KONTOR_FILES_PLACE) to s3://BUCKET/PATH, or"
                                + " to a folder that all nodes share"));
    }

    /** Whether the store has ever had a file. */
    public boolean exist() {
        return FileCopies.areIn(store);
    }

    /** Copies the files that the target lacks. */
    public Optional<String> copy(Supplier<Place> from, Supplier<Place> to) {
        return missing(from, forgotten -> new FileCopies(from.get(), to.get(), spool).copyAll(store, forgotten));
    }

    /** Checks that a place has all files. */
    public Optional<String> check(Place place) {
        return missing(() -> place, forgotten -> FileCopies.lacking(store, place, forgotten));
    }

    /** Checks that a place has all files of a journal. The keys are needed only if it lacks some. */
    public static Optional<String> check(PlainJournal journal, PersonalSettings keys, Place place) {
        var ids = FileCopies.lacking(journal, place);
        if (ids.isEmpty()) {
            return Optional.empty();
        }
        try (var forgotten = new ForgottenFiles(journal, keys)) {
            return sentence(() -> place, ids.stream().filter(forgotten.negate()).toList());
        }
    }

    /** Deletes from a backup the files that are forgotten, or that none of its moments needs. */
    public void prune(BackedUpFiles backup, Instant now, Duration retention) {
        if (exist()) {
            try (var forgotten = new ForgottenFiles(store, keys)) {
                backup.prune(store, forgotten, now, retention);
            }
        }
    }

    private Optional<String> missing(Supplier<Place> place, Function<ForgottenFiles, List<String>> search) {
        if (!exist()) {
            return Optional.empty();
        }
        try (var forgotten = new ForgottenFiles(store, keys)) {
            return sentence(place, search.apply(forgotten));
        }
    }

    private static Optional<String> sentence(Supplier<Place> place, List<String> ids) {
        return ids.isEmpty()
                ? Optional.empty()
                : Optional.of(Code.FILES_NOT_COPIED + " " + place.get().address() + " lacks the content of "
                        + ids.size()
                        + " of the files: " + String.join(", ", ids.subList(0, Math.min(MAX_NAMED, ids.size())))
                        + (ids.size() > MAX_NAMED ? ", …" : ""));
    }
}

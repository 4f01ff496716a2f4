package kontor.node.config;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.content.FileCopies;
import kontor.store.content.FileSettings;
import kontor.store.place.Place;
import kontor.store.place.Places;

/** Reads the keys under {@code files}. */
public final class FilesSection {
    private FilesSection() {}

    /** Returns the place of the files; none for a shared store without {@code files.place}, because its nodes share no folder. */
    public static Optional<Place> place(NodeConfig config) {
        var address = config.source().text("files.place");
        if (!address.isBlank()) {
            return Optional.of(Places.ofFiles(address, config.source()));
        }
        return config.store().shared()
                ? Optional.empty()
                : Optional.of(Places.folder(config.data().resolve(FileCopies.FOLDER)));
    }

    /** Returns the folder in which content waits on its way into a place. */
    public static Path spool(NodeConfig config) {
        return config.data().resolve("files-spool");
    }

    /** Returns the settings, if the files have a {@link #place}. */
    public static Optional<FileSettings> read(NodeConfig config, Supplier<String> url) {
        long maxBytes = config.source().bytes("files.max-size");
        var grace = config.source().duration("files.grace");
        if (grace.toSeconds() < 1) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "kontor.files.grace is less than a second, which would delete each upload before its use; expected a time such as 1 day");
        }
        return place(config).map(place -> new FileSettings(place, spool(config), maxBytes, grace, url));
    }
}

package kontor.store.personal;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The location and protection of the persons' keys.
 *
 * @param keys the key folder; null if none is configured
 * @param masterKeys the secrets that may have encrypted the folder; the first is the one to use from now on
 */
public record PersonalSettings(@Nullable Path keys, List<String> masterKeys) {
    /** No folder, and no master key. */
    public static final PersonalSettings NONE = new PersonalSettings(null, List.of());

    /** Returns these settings with this key folder, unless one is configured. */
    public PersonalSettings orIn(Path folder) {
        return keys == null ? new PersonalSettings(folder, masterKeys) : this;
    }

    @Override
    public String toString() {
        return "keys in " + keys + ", " + masterKeys.size() + " master keys";
    }
}

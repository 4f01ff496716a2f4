package kontor.store.personal;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where the keys of persons are.
 *
 * @param keys their folder; null where none is configured
 * @param masterKeys the secrets that may have encrypted the folder; the first is the one to use from now on
 */
public record PersonalSettings(@Nullable Path keys, List<String> masterKeys) {
    /** No folder, and no master key. */
    public static final PersonalSettings NONE = new PersonalSettings(null, List.of());

    /** The same, with this folder unless one is configured. */
    public PersonalSettings orIn(Path folder) {
        return keys == null ? new PersonalSettings(folder, masterKeys) : this;
    }

    @Override
    public String toString() {
        return "keys in " + keys + ", " + masterKeys.size() + " master keys";
    }
}

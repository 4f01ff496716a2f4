package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;

/** The form of a container. The maps in it may have keys whose enum constants were renamed. */
interface KeyRenaming {
    /** Returns a text that changes whenever the renaming does; empty if there is none. */
    String signature();

    /** Returns a copy of a value with its keys in this release's names. */
    JsonNode renamed(JsonNode value);

    /** Returns a dotted path with the keys at its beginning in this release's names. */
    default String renamedPath(String path) {
        return path;
    }

    static String signatureOf(@Nullable Form form) {
        return form instanceof KeyRenaming keys ? keys.signature() : "";
    }

    /** Returns the same object if the value has no key to rename. */
    static JsonNode apply(@Nullable Form form, JsonNode value) {
        if (!(form instanceof KeyRenaming keys) || keys.signature().isEmpty()) {
            return value;
        }
        var renamed = keys.renamed(value);
        return renamed.equals(value) ? value : renamed;
    }

    static String applyToPath(@Nullable Form form, String path) {
        return form instanceof KeyRenaming keys ? keys.renamedPath(path) : path;
    }
}

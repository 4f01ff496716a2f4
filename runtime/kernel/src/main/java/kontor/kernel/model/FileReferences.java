package kontor.kernel.model;

import java.lang.reflect.Constructor;
import kontor.sdk.StoredFile;

/** Creates the references that the runtime hands to a rule. {@link StoredFile#withId} would mark them as made from the rule's own text. */
public final class FileReferences {
    private static final Constructor<StoredFile> REFERENCE = constructor();

    private FileReferences() {}

    public static StoredFile to(String id) {
        try {
            return REFERENCE.newInstance(id);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Constructor<StoredFile> constructor() {
        try {
            var constructor = StoredFile.class.getDeclaredConstructor(String.class);
            constructor.setAccessible(true);
            return constructor;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }
}

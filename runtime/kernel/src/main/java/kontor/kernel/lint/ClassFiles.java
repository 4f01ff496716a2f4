package kontor.kernel.lint;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The class files of a release, by internal names such as {@code com/acme/Shop}. Each is parsed once for all analyses. Not thread-safe. */
@ApiStatus.Internal
public final class ClassFiles {
    private final Function<String, byte @Nullable []> source;
    private final Map<String, Optional<ClassModel>> parsed = new HashMap<>();

    /** Takes a source that returns null for a class that does not exist. */
    public ClassFiles(Function<String, byte @Nullable []> source) {
        this.source = source;
    }

    /** Returns null for a missing class. Throws {@link IllegalArgumentException} for a damaged one. */
    public @Nullable ClassModel type(String name) {
        return parsed.computeIfAbsent(
                        name, _ -> Optional.ofNullable(source.apply(name)).map(ClassFile.of()::parse))
                .orElse(null);
    }

    /** Returns null for a class that is missing or damaged. */
    public @Nullable ClassModel readableType(String name) {
        try {
            return type(name);
        } catch (IllegalArgumentException notAClassFile) {
            parsed.put(name, Optional.empty());
            return null;
        }
    }

    /** Returns the bytes of a class without parsing them; null if it is missing. */
    byte @Nullable [] bytes(String name) {
        return source.apply(name);
    }
}

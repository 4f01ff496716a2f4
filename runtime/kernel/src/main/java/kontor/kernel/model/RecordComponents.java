package kontor.kernel.model;

import java.lang.reflect.RecordComponent;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the components of records by name. The JVM would create all of a record's components anew for each lookup. */
final class RecordComponents {
    private static final ClassValue<Map<String, RecordComponent>> BY_NAME = new ClassValue<>() {
        @Override
        protected Map<String, RecordComponent> computeValue(Class<?> type) {
            return Stream.ofNullable(type.getRecordComponents())
                    .flatMap(Stream::of)
                    .collect(Collectors.toMap(RecordComponent::getName, component -> component));
        }
    };

    private RecordComponents() {}

    /** Returns null if the type is not a record, or has no such component. */
    static @Nullable RecordComponent named(Class<?> type, String name) {
        return BY_NAME.get(type).get(name);
    }
}

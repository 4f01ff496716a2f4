package kontor.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.RecordComponent;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kontor.sdk.spi.Code;

/** Reads the records of rows, and warns of a component that a policy has hidden and that cannot be null. */
final class RowStates {
    private static final System.Logger LOG = System.getLogger(KontorClient.class.getName());

    /** The primitive components of each record that have not been reported yet. */
    private static final ClassValue<Set<String>> UNREPORTED = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
            Set<String> names = ConcurrentHashMap.newKeySet();
            for (var component : type.isRecord() ? type.getRecordComponents() : new RecordComponent[0]) {
                if (component.getType().isPrimitive()) {
                    names.add(component.getName());
                }
            }
            return names;
        }
    };

    private RowStates() {}

    static <E> E of(JsonNode row, Class<E> type) {
        var state = row.path("state");
        var unreported = UNREPORTED.get(type);
        for (var name : unreported) {
            if (state.isObject() && !state.hasNonNull(name) && unreported.remove(name)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        Code.PRIMITIVE_NOT_SHOWN + " a row has no value for " + type.getSimpleName() + "." + name
                                + ", which is primitive and is read as 0 or false. If a policy hides it, declare it with a wrapper"
                                + " type, which is read as null. This is logged once");
            }
        }
        return WireJson.as(state, type);
    }
}

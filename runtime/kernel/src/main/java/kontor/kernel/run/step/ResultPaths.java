package kontor.kernel.run.step;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/** Tells what a path in the JSON of a result means in the result's class. */
final class ResultPaths {
    private final Class<?> result;
    private final Map<JavaType, List<BeanPropertyDefinition>> properties = new HashMap<>();
    private @Nullable JsonMapper mapper;

    ResultPaths(Class<?> result) {
        this.result = result;
    }

    /**
     * Returns a path without the keys of its maps, which may be personal data. Empty if it leads into a computed property, whose recorded
     * value is never read.
     */
    Optional<String> shown(List<String> path) {
        var shown = new StringBuilder();
        var type = mapper().constructType(result);
        for (var name : path) {
            while (type.isArrayType() || type.isCollectionLikeType()) {
                type = type.getContentType();
            }
            if (type.isMapLikeType()) {
                shown.append("/*");
                type = type.getContentType();
                continue;
            }
            shown.append('/').append(name);
            var property = property(type, name).orElse(null);
            if (property == null) {
                break;
            }
            if (!property.couldDeserialize()) {
                return Optional.empty();
            }
            type = property.getPrimaryType();
        }
        return Optional.of(shown.toString());
    }

    private Optional<BeanPropertyDefinition> property(JavaType type, String name) {
        return properties
                .computeIfAbsent(
                        type,
                        _ -> mapper().getDeserializationConfig()
                                .introspect(type)
                                .findProperties())
                .stream()
                .filter(property -> property.getName().equals(name))
                .findFirst();
    }

    // Most results have no difference, and need no mapper.
    private JsonMapper mapper() {
        if (mapper == null) {
            mapper = Json.ownMapper();
        }
        return mapper;
    }
}

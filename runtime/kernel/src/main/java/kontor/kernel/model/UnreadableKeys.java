package kontor.kernel.model;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.module.SimpleKeyDeserializers;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Refuses the keys of a map that no text can become. Jackson would refuse every record with such a map, even an empty one. */
final class UnreadableKeys extends SimpleKeyDeserializers {
    private static final long serialVersionUID = 1L;

    @Override
    public @Nullable KeyDeserializer findKeyDeserializer(
            JavaType type, DeserializationConfig config, BeanDescription description) {
        if (!JavaTypes.isNoKey(type.getRawClass())) {
            return null;
        }
        return new KeyDeserializer() {
            @Override
            public Object deserializeKey(String key, DeserializationContext context) throws IOException {
                return context.handleWeirdKey(type.getRawClass(), key, "no text can become such a key");
            }
        };
    }
}

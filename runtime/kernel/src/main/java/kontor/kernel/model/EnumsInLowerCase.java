package kontor.kernel.model;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Writes and reads enum constants by their wire names. */
final class EnumsInLowerCase extends BeanDeserializerModifier {
    private static final long serialVersionUID = 1L;

    static String wireName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    @SuppressWarnings("rawtypes")
    static JsonSerializer<Enum> serializer() {
        return new StdSerializer<>(Enum.class) {
            private static final long serialVersionUID = 1L;

            @Override
            public void serialize(Enum value, JsonGenerator out, SerializerProvider provider) throws IOException {
                out.writeString(wireName(value));
            }
        };
    }

    @Override
    public JsonDeserializer<?> modifyEnumDeserializer(
            DeserializationConfig config, JavaType type, BeanDescription description, JsonDeserializer<?> standard) {
        return new ByWireName(type.getRawClass());
    }

    // A key is written as the constant's own name. Clients also send it in lower case, like a value.
    @Override
    public KeyDeserializer modifyKeyDeserializer(
            DeserializationConfig config, JavaType type, KeyDeserializer standard) {
        if (!type.isEnumType()) {
            return standard;
        }
        var constants = new ByWireName(type.getRawClass()).constants;
        return new KeyDeserializer() {
            @Override
            public Object deserializeKey(String key, DeserializationContext context) throws IOException {
                var constant = constants.get(key);
                return constant != null ? constant : standard.deserializeKey(key, context);
            }
        };
    }

    private static final class ByWireName extends StdDeserializer<Object> {
        private static final long serialVersionUID = 1L;
        private final Map<String, Object> constants = new HashMap<>();

        ByWireName(Class<?> type) {
            super(type);
            for (var constant : type.getEnumConstants()) {
                constants.put(wireName((Enum<?>) constant), constant);
            }
        }

        @Override
        public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
            var text = in.getValueAsString();
            var constant = constants.get(text);
            return constant != null
                    ? constant
                    : context.handleWeirdStringValue(handledType(), text, "expected one of %s", constants.keySet());
        }
    }
}

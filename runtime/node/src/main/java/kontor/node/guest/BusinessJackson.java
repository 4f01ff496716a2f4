package kontor.node.guest;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.module.SimpleDeserializers;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.module.SimpleSerializers;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.util.ClassUtil;
import com.fasterxml.jackson.databind.util.Converter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.model.NodeJackson;
import kontor.kernel.model.OwnJackson;
import org.jspecify.annotations.Nullable;

/** Runs on a business's own Jackson, and so uses only methods that Jackson has had since 2.7. */
public final class BusinessJackson implements OwnJackson {
    private static final Set<String> PLAIN = Set.of("java.lang", "java.math");

    private final Map<Class<?>, Object> instances = new ConcurrentHashMap<>();
    private final ObjectMapper mapper = new ObjectMapper()
            .registerModule(nestedValues())
            .setNodeFactory(new JsonNodeFactory(true))
            .enable(JsonGenerator.Feature.WRITE_BIGDECIMAL_AS_PLAIN)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private interface Writing {
        void to(JsonGenerator out) throws IOException;
    }

    private interface Reading<T extends @Nullable Object> {
        T from(JsonParser in, DeserializationContext context) throws IOException;
    }

    @Override
    public String write(@Nullable Class<?> serializer, @Nullable Object value) {
        return written(out -> {
            if (serializer == null) {
                mapper.writeValue(out, value);
            } else {
                serialize(serializer, value, out);
            }
        });
    }

    @Override
    public String writeKey(Class<?> serializer, Object key) {
        var json = written(out -> {
            out.writeStartObject();
            serialize(serializer, key, out);
            out.writeNull();
            out.writeEndObject();
        });
        return reading(json, (in, _) -> in.nextFieldName());
    }

    @SuppressWarnings("unchecked") // The annotation that names it is on a value of its type.
    private void serialize(Class<?> serializer, @Nullable Object value, JsonGenerator out) throws IOException {
        var provider = mapper.getSerializerProviderInstance();
        var fitted = provider.handlePrimaryContextualization(instance(serializer, JsonSerializer.class), null);
        ((JsonSerializer<Object>) fitted).serialize(value, out, provider);
    }

    @Override
    public @Nullable Object read(Class<?> deserializer, String json) {
        return this.<@Nullable Object>reading(
                json, (in, context) -> deserializer(deserializer, context).deserialize(in, context));
    }

    @Override
    public @Nullable Object readNull(Class<?> deserializer) {
        return this.<@Nullable Object>reading(
                "null", (_, context) -> deserializer(deserializer, context).getNullValue(context));
    }

    private JsonDeserializer<?> deserializer(Class<?> type, DeserializationContext context) throws IOException {
        JsonDeserializer<?> plain = instance(type, JsonDeserializer.class);
        var types = context.getTypeFactory().findTypeParameters(context.constructType(type), JsonDeserializer.class);
        return context.handlePrimaryContextualization(
                plain, null, types.length == 0 ? context.constructType(Object.class) : types[0]);
    }

    @Override
    public Object tree(String json) {
        return reading(json, (_, _) -> mapper.readTree(json));
    }

    @Override
    public Object readKey(Class<?> deserializer, String key) {
        return reading(
                "null",
                (_, context) -> instance(deserializer, KeyDeserializer.class).deserializeKey(key, context));
    }

    @Override
    @SuppressWarnings("unchecked") // The annotation that names it is on a value of its type.
    public @Nullable Object convert(Class<?> converter, Object value) {
        return instance(converter, Converter.class).convert(value);
    }

    @Override
    public String name(Class<?> strategy, String name) {
        return instance(strategy, PropertyNamingStrategy.class)
                .nameForField(mapper.getSerializationConfig(), null, name);
    }

    private <T> T instance(Class<?> type, Class<T> kind) {
        return kind.cast(instances.computeIfAbsent(type, _ -> ClassUtil.createInstance(type, true)));
    }

    private String written(Writing writing) {
        var text = new StringWriter();
        try (var out = mapper.getFactory().createGenerator(text)) {
            writing.to(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
        return text.toString();
    }

    private <T extends @Nullable Object> T reading(String json, Reading<T> reading) {
        try (var in = mapper.getFactory().createParser(json)) {
            in.nextToken();
            var blueprint = (DefaultDeserializationContext) mapper.getDeserializationContext();
            return reading.from(in, blueprint.createInstance(mapper.getDeserializationConfig(), in, null));
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Leaves records, times and enums inside a value to the node, which has its own forms for them. */
    private static SimpleModule nestedValues() {
        var module = new SimpleModule("kontor-nested-values");
        module.setSerializers(new NodeSerializers());
        module.setDeserializers(new NodeDeserializers());
        return module;
    }

    private static boolean isForNode(Class<?> type) {
        return !PLAIN.contains(type.getPackageName())
                && !type.getName().startsWith("com.fasterxml.jackson.")
                && !JsonSerializable.class.isAssignableFrom(type);
    }

    private static final class NodeSerializers extends SimpleSerializers {
        private static final long serialVersionUID = 1L;

        @Override
        public @Nullable JsonSerializer<?> findSerializer(
                SerializationConfig config, JavaType type, BeanDescription description) {
            if (type.isContainerType() || !isForNode(type.getRawClass())) {
                return null;
            }
            return new JsonSerializer<>() {
                @Override
                public void serialize(Object value, JsonGenerator out, SerializerProvider provider) throws IOException {
                    out.writeRawValue(NodeJackson.write(value));
                }
            };
        }
    }

    private static final class NodeDeserializers extends SimpleDeserializers {
        private static final long serialVersionUID = 1L;

        @Override
        public @Nullable JsonDeserializer<?> findBeanDeserializer(
                JavaType type, DeserializationConfig config, BeanDescription description) {
            return findEnumDeserializer(type.getRawClass(), config, description);
        }

        @Override
        public @Nullable JsonDeserializer<?> findEnumDeserializer(
                Class<?> type, DeserializationConfig config, BeanDescription description) {
            if (!isForNode(type)) {
                return null;
            }
            return new JsonDeserializer<>() {
                @Override
                public @Nullable Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
                    return NodeJackson.read(
                            context.readValue(in, JsonNode.class).toString(), type);
                }
            };
        }
    }
}

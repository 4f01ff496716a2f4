package kontor.kernel.model;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleDeserializers;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.module.SimpleSerializers;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.Converter;
import java.io.IOException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lets the node's Jackson use the trees, serializers, converters and naming strategies of a business's own Jackson.
 * Each adapting method takes what an annotation names, and returns it unchanged unless it is such a class.
 */
final class ForeignCode {
    private ForeignCode() {}

    /** Returns a module for the trees of a business's own Jackson. */
    static SimpleModule trees(JsonMapper mapper) {
        var module = new SimpleModule("kontor-foreign-trees");
        module.setSerializers(new TreeSerializers(mapper));
        module.setDeserializers(new TreeDeserializers(mapper));
        return module;
    }

    /** Returns whether a class is a tree of any Jackson. */
    static boolean isTree(Class<?> type) {
        return JsonNode.class.isAssignableFrom(type) || isForeign(type, JsonNode.class);
    }

    private static boolean isForeign(Class<?> type, Class<?> kind) {
        return type.getClassLoader() instanceof ReleaseContext
                && !kind.isAssignableFrom(type)
                && namesake(kind, type.getClassLoader()).isAssignableFrom(type);
    }

    /** Returns another loader's class of the same name, or the given class if there is none. */
    static Class<?> namesake(Class<?> type, ClassLoader loader) {
        try {
            return Class.forName(type.getName(), false, loader);
        } catch (ClassNotFoundException e) {
            return type;
        }
    }

    private static OwnJackson jackson(Class<?> type) {
        return ((ReleaseContext) type.getClassLoader()).jackson();
    }

    private static @Nullable Object adapted(@Nullable Object named, Class<?> kind, Function<Class<?>, Object> adapter) {
        return named instanceof Class<?> type && isForeign(type, kind) ? adapter.apply(type) : named;
    }

    static @Nullable Object serializer(JsonMapper mapper, @Nullable Object named) {
        return adapted(named, JsonSerializer.class, type -> new Writer(mapper, jackson(type), type));
    }

    static @Nullable Object deserializer(JsonMapper mapper, @Nullable Object named) {
        return adapted(named, JsonDeserializer.class, type -> new Reader(mapper, type));
    }

    static @Nullable Object keySerializer(@Nullable Object named) {
        return adapted(named, JsonSerializer.class, type -> new JsonSerializer<>() {
            @Override
            public void serialize(Object key, JsonGenerator out, SerializerProvider provider) throws IOException {
                out.writeFieldName(jackson(type).writeKey(type, key));
            }
        });
    }

    static @Nullable Object keyDeserializer(@Nullable Object named) {
        return adapted(named, KeyDeserializer.class, type -> new KeyDeserializer() {
            @Override
            public Object deserializeKey(String key, DeserializationContext context) {
                return jackson(type).readKey(type, key);
            }
        });
    }

    static @Nullable Object converter(@Nullable Object named) {
        return adapted(named, Converter.class, Conversion::new);
    }

    static @Nullable Object naming(@Nullable Object named) {
        return adapted(named, PropertyNamingStrategy.class, type -> new PropertyNamingStrategies.NamingBase() {
            private static final long serialVersionUID = 1L;

            @Override
            public String translate(String name) {
                return jackson(type).name(type, name);
            }
        });
    }

    private static final class Writer extends JsonSerializer<Object> {
        private final JsonMapper mapper;
        private final OwnJackson jackson;
        private final @Nullable Class<?> serializer;

        Writer(JsonMapper mapper, OwnJackson jackson, @Nullable Class<?> serializer) {
            this.mapper = mapper;
            this.jackson = jackson;
            this.serializer = serializer;
        }

        @Override
        public void serialize(Object value, JsonGenerator out, SerializerProvider provider) throws IOException {
            provider.defaultSerializeValue(JsonText.read(mapper, jackson.write(serializer, value)), out);
        }
    }

    private static final class Reader extends JsonDeserializer<Object> {
        private final JsonMapper mapper;
        private final Class<?> deserializer;

        Reader(JsonMapper mapper, Class<?> deserializer) {
            this.mapper = mapper;
            this.deserializer = deserializer;
        }

        @Override
        public @Nullable Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
            var json = JsonText.of(mapper, context.readTree(in));
            try {
                return jackson(deserializer).read(deserializer, json);
            } catch (RuntimeException e) {
                throw JsonMappingException.from(in, e.getMessage(), e);
            }
        }

        @Override
        public @Nullable Object getNullValue(DeserializationContext context) {
            return jackson(deserializer).readNull(deserializer);
        }
    }

    private record Conversion(Class<?> converter) implements Converter<Object, Object> {
        @Override
        public @Nullable Object convert(Object value) {
            return jackson(converter).convert(converter, value);
        }

        @Override
        public JavaType getInputType(TypeFactory types) {
            return parameters(types)[0];
        }

        @Override
        public JavaType getOutputType(TypeFactory types) {
            return parameters(types)[1];
        }

        private JavaType[] parameters(TypeFactory types) {
            return types.findTypeParameters(
                    types.constructType(converter), namesake(Converter.class, converter.getClassLoader()));
        }
    }

    private static final class TreeSerializers extends SimpleSerializers {
        private static final long serialVersionUID = 1L;

        private final JsonMapper mapper;

        TreeSerializers(JsonMapper mapper) {
            this.mapper = mapper;
        }

        @Override
        public @Nullable JsonSerializer<?> findSerializer(
                SerializationConfig config, JavaType type, BeanDescription description) {
            var raw = type.getRawClass();
            return isForeign(raw, JsonSerializable.class) ? new Writer(mapper, jackson(raw), null) : null;
        }
    }

    private static final class TreeDeserializers extends SimpleDeserializers {
        private static final long serialVersionUID = 1L;

        private final JsonMapper mapper;

        TreeDeserializers(JsonMapper mapper) {
            this.mapper = mapper;
        }

        @Override
        public @Nullable JsonDeserializer<?> findBeanDeserializer(
                JavaType type, DeserializationConfig config, BeanDescription description) {
            return isForeign(type.getRawClass(), JsonNode.class) ? new TreeReader(mapper, type.getRawClass()) : null;
        }
    }

    private static final class TreeReader extends JsonDeserializer<Object> {
        private final JsonMapper mapper;
        private final Class<?> type;

        TreeReader(JsonMapper mapper, Class<?> type) {
            this.mapper = mapper;
            this.type = type;
        }

        @Override
        public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
            var tree = jackson(type).tree(JsonText.of(mapper, context.readTree(in)));
            return type.isInstance(tree)
                    ? tree
                    : context.reportInputMismatch(type, "expected a value of %s", type.getSimpleName());
        }

        // As with the node's own trees, null is a tree, and a missing value is none.
        @Override
        public @Nullable Object getNullValue(DeserializationContext context) {
            var tree = jackson(type).tree("null");
            return type.isInstance(tree) ? tree : null;
        }

        @Override
        public @Nullable Object getAbsentValue(DeserializationContext context) {
            return null;
        }
    }
}

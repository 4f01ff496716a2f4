package kontor.client;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.util.Collections;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.sdk.Ref;
import kontor.sdk.StoredFile;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.LocaleText;
import kontor.sdk.words.Condition;
import org.jspecify.annotations.Nullable;

/**
 * A business's records as a node writes and reads them. The node's own mapper is in the kernel, with the class loading
 * of releases; {@code JavaClientTest} compares the two.
 */
final class WireJson {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(new JavaTimeModule())
            .addModule(forms())
            .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            // A later release may have further components.
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
            .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS, SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            // The keys of a map are stored in either case.
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .build();

    private WireJson() {}

    static String text(Object value) {
        try {
            return MAPPER.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not writable as JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** Returns a missing node for anything but JSON, such as a proxy's error page. */
    static JsonNode parse(byte[] bytes) {
        try {
            return MAPPER.readTree(bytes);
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }

    static <T> T as(JsonNode json, Class<T> type) {
        try {
            return MAPPER.treeToValue(json, type);
        } catch (JsonProcessingException e) {
            throw new CallFailedException(
                    Code.UNREADABLE_ANSWER.id(),
                    "the node's answer does not fit " + type.getName() + ": " + e.getOriginalMessage()
                            + "; build this program with the records of the release that runs",
                    200,
                    List.of(),
                    false,
                    e);
        }
    }

    /** Returns a condition in the form of the parameter {@code where}. */
    static Object filter(Condition<?> condition) {
        return switch (condition) {
            case Condition.Compare<?>(var field, var operator, var value) ->
                Map.of(field, Collections.singletonMap(operator.wire(), value));
            case Condition.All<?>(var all) -> all.isEmpty() ? Map.of() : Map.of("$and", filters(condition));
            case Condition.Any<?> _ -> Map.of("$or", filters(condition));
            case Condition.Not<?>(var not) -> Map.of("$not", filter(not));
        };
    }

    // Each call of and() or or() nests once more, and a node limits the depth.
    private static List<Object> filters(Condition<?> chain) {
        return parts(chain, chain.getClass()).map(WireJson::filter).toList();
    }

    private static Stream<Condition<?>> parts(Condition<?> condition, Class<?> kind) {
        return switch (condition) {
            case Condition.All<?>(var all)
            when kind == Condition.All.class -> all.stream().flatMap(one -> parts(one, kind));
            case Condition.Any<?>(var any)
            when kind == Condition.Any.class -> any.stream().flatMap(one -> parts(one, kind));
            default -> Stream.of(condition);
        };
    }

    private static SimpleModule forms() {
        return new SimpleModule("kontor-client")
                .addSerializer(Enum.class, asText(WireJson::wireName))
                .addSerializer(Ref.class, asText(Ref::id))
                .addSerializer(StoredFile.class, asText(StoredFile::id))
                .addDeserializer(StoredFile.class, new Files())
                // A row keeps the spelling that it was given.
                .addDeserializer(Locale.class, fromText(Locale.class, LocaleText::read))
                .addDeserializer(Currency.class, fromText(Currency.class, WireJson::currency))
                .addKeyDeserializer(Locale.class, fromKey(Locale.class))
                .addKeyDeserializer(Currency.class, fromKey(Currency.class))
                .addDeserializer(Ref.class, new References(Object.class))
                .setDeserializerModifier(new Constants())
                .setSerializerModifier(new ComponentsOnly());
    }

    private static String wireName(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static <T> JsonSerializer<T> asText(Function<T, String> text) {
        return new JsonSerializer<>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializerProvider provider) throws IOException {
                out.writeString(text.apply(value));
            }
        };
    }

    private static Currency currency(String code) {
        return Currency.getInstance(code.toUpperCase(Locale.ROOT));
    }

    private static <T> JsonDeserializer<T> fromText(Class<T> type, Function<String, T> value) {
        return new JsonDeserializer<>() {
            @Override
            public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
                var text = context.readValue(in, String.class);
                try {
                    return value.apply(text.strip());
                } catch (IllegalArgumentException e) {
                    throw context.weirdStringException(text, type, "it is unknown");
                }
            }
        };
    }

    private static KeyDeserializer fromKey(Class<?> type) {
        return new KeyDeserializer() {
            @Override
            public Object deserializeKey(String key, DeserializationContext context) throws IOException {
                return context.readTreeAsValue(TextNode.valueOf(key), type);
            }
        };
    }

    private static final class References extends JsonDeserializer<Ref<?>> implements ContextualDeserializer {
        private final Class<?> target;

        References(Class<?> target) {
            this.target = target;
        }

        @Override
        public JsonDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
            return new References(
                    context.getContextualType().containedTypeOrUnknown(0).getRawClass());
        }

        @Override
        public Ref<?> deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return Ref.to(target, context.readValue(in, String.class));
        }
    }

    private static final class Files extends JsonDeserializer<StoredFile> {
        @Override
        public StoredFile deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return StoredFile.withId(context.readValue(in, String.class));
        }
    }

    /** Reads a constant by its name in lower case, whatever its annotations say. */
    private static final class Constants extends BeanDeserializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public JsonDeserializer<?> modifyEnumDeserializer(
                DeserializationConfig config, JavaType type, BeanDescription bean, JsonDeserializer<?> standard) {
            var constants = new LinkedHashMap<String, Object>();
            for (var constant : type.getRawClass().getEnumConstants()) {
                constants.put(wireName((Enum<?>) constant), constant);
            }
            return new JsonDeserializer<>() {
                @Override
                public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
                    var found = constants.get(in.getText());
                    if (found == null) {
                        throw context.weirdStringException(
                                in.getText(), type.getRawClass(), "expected one of " + constants.keySet());
                    }
                    return found;
                }
            };
        }
    }

    /** Leaves out a record's other getters, such as {@code isOverdue()}, which a node would refuse as unknown fields. */
    private static final class ComponentsOnly extends BeanSerializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public List<BeanPropertyWriter> changeProperties(
                SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
            var components = bean.getBeanClass().getRecordComponents();
            if (components != null) {
                properties.removeIf(property -> Stream.of(components)
                        .noneMatch(
                                one -> one.getName().equals(property.getMember().getName())));
            }
            return properties;
        }
    }
}

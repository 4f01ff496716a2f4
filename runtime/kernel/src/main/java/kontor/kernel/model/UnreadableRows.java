package kontor.kernel.model;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.impl.PropertyValueBuffer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.sdk.KontorException;
import kontor.sdk.Personal;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows that {@link Json#as} cannot read. A forgotten person's values are null, which a record's constructor may
 * well refuse; but forgetting must not break the lists that contain the row. So such a row is made by a constructor
 * without checks, which a node adds to the records of a business when it loads them.
 */
public final class UnreadableRows {
    /** The last parameter of a constructor without checks, after the record's components. */
    public interface Unchecked {}

    private UnreadableRows() {}

    /** Converts a stored entity to its record, also if its person was forgotten. Refused (KON-1422) if it does not fit. */
    public static <T> @Nullable T read(JsonNode node, Class<T> type) {
        try (var _ = ReleaseContext.enter(type)) {
            return Json.MAPPER.treeToValue(node, type);
        } catch (JsonProcessingException e) {
            return despite(e, node, type);
        }
    }

    /** Converts a record despite the checks of its constructor. Returns null if that is impossible. */
    static <T> @Nullable T unchecked(JsonNode node, Class<T> type) {
        try {
            return Lenient.MAPPER.treeToValue(node, type);
        } catch (JsonProcessingException e) {
            return null;
        }
    }

    /** Returns a row of a forgotten person. Refuses (KON-1422) any other, and names it. */
    private static <T> T despite(JsonProcessingException misfit, JsonNode row, Class<T> type) {
        var what = "the stored " + type.getSimpleName() + " '" + row.path("id").asText() + "' cannot be read";
        var problem = misfit;
        if (type.isRecord() && lacksPerson(Shapes.struct(type), row)) {
            try {
                return Objects.requireNonNull(Lenient.MAPPER.treeToValue(row, type));
            } catch (JsonProcessingException e) {
                problem = e;
            }
        }
        var remedy = problem instanceof NoUncheckedConstructor
                ? "A node reads the row of an erased person without the constructor's checks, but cannot for a record"
                        + " on its own class path, as in a rehearsal: let the constructor accept null, 0 and false"
                        + " for personal values"
                : "Correct the row with PATCH /db/NOUN/ID or delete it, then retry the run";
        throw new KontorException(
                Code.BODY_MISFIT, what + place(problem) + ": " + problem.getOriginalMessage() + ". " + remedy);
    }

    private static String place(JsonProcessingException problem) {
        return problem instanceof JsonMappingException mapping
                        && !mapping.getPath().isEmpty()
                ? mapping.getPath().stream()
                        .map(step -> step.getFieldName() == null ? "" + step.getIndex() : step.getFieldName())
                        .collect(Collectors.joining("/", " at /", ""))
                : "";
    }

    /** Whether some record in a value has lost all the values of one person. */
    @ApiStatus.Internal
    public static boolean lacksPerson(Shape shape, JsonNode value) {
        return switch (shape) {
            case Shape.Struct record
            when value.isObject() ->
                lacksOwnPerson(record, value)
                        || record.fields().stream()
                                .anyMatch(field -> lacksPerson(field.shape(), value.path(field.name())));
            case Shape.ListOf(var element) -> value.valueStream().anyMatch(one -> lacksPerson(element, one));
            case Shape.MapOf(var element) -> value.valueStream().anyMatch(one -> lacksPerson(element, one));
            default -> false;
        };
    }

    private static boolean lacksOwnPerson(Shape.Struct record, JsonNode value) {
        var isBlankByOwner = new HashMap<String, Boolean>();
        for (var component : record.type().getRecordComponents()) {
            var personal = component.getAnnotation(Personal.class);
            if (personal != null) {
                var given = value.path(component.getName());
                var field = Objects.requireNonNull(record.field(component.getName()));
                var isBlank = !value.hasNonNull(component.getName())
                        || Erased.isBlank(given)
                        || given.equals(field.evolution().backfill());
                isBlankByOwner.merge(personal.of(), isBlank, Boolean::logicalAnd);
            }
        }
        return isBlankByOwner.containsValue(true);
    }

    /** Clears the caches of class metadata. */
    public static void forgetClasses() {
        Lenient.MAPPER.clearCaches();
    }

    /** Is made when it is first needed. */
    private static final class Lenient extends SimpleModule {
        private static final long serialVersionUID = 1L;
        static final JsonMapper MAPPER = (JsonMapper) Json.mapper().registerModule(new Lenient());

        @Override
        public void setupModule(SetupContext context) {
            context.addValueInstantiators((_, description, standard) ->
                    description.isRecordType() ? new CheckedOrNot(standard, description.getBeanClass()) : standard);
        }
    }

    /** Prefers the record's own constructor, which may also convert its values. */
    private static final class CheckedOrNot extends ValueInstantiator.Delegating {
        private static final long serialVersionUID = 1L;
        private final Class<?> record;

        CheckedOrNot(ValueInstantiator standard, Class<?> record) {
            super(standard);
            this.record = record;
        }

        @Override
        public Object createFromObjectWith(
                DeserializationContext context, SettableBeanProperty[] properties, PropertyValueBuffer buffer)
                throws IOException {
            return createFromObjectWith(context, buffer.getParameters(properties));
        }

        @Override
        public Object createFromObjectWith(DeserializationContext context, Object[] values) throws IOException {
            try {
                return delegate().createFromObjectWith(context, values);
            } catch (JsonMappingException refused) {
                return unchecked(values, refused);
            }
        }

        private Object unchecked(Object[] values, JsonMappingException refused) throws NoUncheckedConstructor {
            var types = Stream.concat(
                    Stream.of(record.getRecordComponents()).map(RecordComponent::getType), Stream.of(Unchecked.class));
            try {
                var constructor = record.getDeclaredConstructor(types.toArray(Class<?>[]::new));
                constructor.setAccessible(true);
                return constructor.newInstance(Arrays.copyOf(values, values.length + 1));
            } catch (ReflectiveOperationException e) {
                throw new NoUncheckedConstructor(refused);
            }
        }
    }

    private static final class NoUncheckedConstructor extends JsonMappingException {
        private static final long serialVersionUID = 1L;

        NoUncheckedConstructor(JsonMappingException refused) {
            super(null, refused.getOriginalMessage(), refused);
        }
    }
}

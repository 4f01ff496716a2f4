package kontor.kernel.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.impl.PropertyValueBuffer;
import com.fasterxml.jackson.databind.deser.std.StdValueInstantiator;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.introspect.PotentialCreator;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lets Jackson read a Kotlin {@link DataClass} through its primary constructor, with the default values of omitted properties. */
final class DataClassJson extends SimpleModule {
    private static final long serialVersionUID = 1L;

    DataClassJson() {
        super("kontor-data-classes");
    }

    @Override
    public void setupModule(SetupContext context) {
        context.appendAnnotationIntrospector(new Names());
        context.addValueInstantiators(DataClassJson::instantiator);
    }

    private static ValueInstantiator instantiator(
            DeserializationConfig config, BeanDescription bean, ValueInstantiator usual) {
        var data = DataClass.of(bean.getBeanClass());
        return data != null
                        && usual instanceof StdValueInstantiator standard
                        && usual.getWithArgsCreator() != null
                        && data.primary().equals(usual.getWithArgsCreator().getMember())
                ? new WithDefaults(standard)
                : usual;
    }

    private static final class Names extends NopAnnotationIntrospector {
        private static final long serialVersionUID = 1L;

        @Override
        public @Nullable String findImplicitPropertyName(AnnotatedMember member) {
            var data = DataClass.of(member.getDeclaringClass());
            if (data == null) {
                return null;
            }
            return switch (member) {
                case AnnotatedParameter parameter
                when data.primary().equals(parameter.getMember()) ->
                    data.names().get(parameter.getIndex());
                case AnnotatedMethod getter when getter.getParameterCount() == 0 -> data.propertyOf(getter.getName());
                default -> null;
            };
        }

        // A private property has no getter, and would otherwise come back as its default.
        @Override
        public @Nullable PropertyName findNameForSerialization(Annotated annotated) {
            if (!(annotated instanceof AnnotatedField field)) {
                return null;
            }
            var data = DataClass.of(field.getDeclaringClass());
            return data != null && data.isPrivateState(field.getAnnotated()) ? PropertyName.USE_DEFAULT : null;
        }

        @Override
        public @Nullable PropertyName findNameForDeserialization(Annotated annotated) {
            return findNameForSerialization(annotated);
        }

        @Override
        public @Nullable PotentialCreator findDefaultCreator(
                MapperConfig<?> config,
                AnnotatedClass type,
                List<PotentialCreator> constructors,
                List<PotentialCreator> factories) {
            var data = DataClass.of(type.getRawType());
            return constructors.stream()
                    .filter(one ->
                            data != null && data.primary().equals(one.creator().getMember()))
                    .map(one -> one.overrideMode(JsonCreator.Mode.PROPERTIES))
                    .findFirst()
                    .orElse(null);
        }
    }

    private static final class WithDefaults extends StdValueInstantiator {
        private static final long serialVersionUID = 1L;

        WithDefaults(StdValueInstantiator usual) {
            super(usual);
        }

        @Override
        public Object createFromObjectWith(
                DeserializationContext context, SettableBeanProperty[] properties, PropertyValueBuffer given)
                throws IOException {
            var omitted = new BitSet();
            for (int i = 0; i < properties.length; i++) {
                omitted.set(i, !given.hasParameter(properties[i]));
            }
            var arguments = given.getParameters(properties);
            if (omitted.isEmpty()) {
                return createFromObjectWith(context, arguments);
            }
            var data = Objects.requireNonNull(DataClass.of(getValueClass()));
            try {
                var value = create(data, arguments, omitted);
                var again = create(data, arguments, omitted);
                for (int i : omitted.stream().toArray()) {
                    if (varies(
                            data.components().get(i).invoke(value),
                            data.components().get(i).invoke(again))) {
                        return context.reportInputMismatch(
                                getValueClass(),
                                "'%s' is missing, and its default value is not constant",
                                data.names().get(i));
                    }
                    if (isLacking(data, value, arguments, omitted, i)) {
                        return context.reportInputMismatch(
                                getValueClass(),
                                "'%s' is missing, and has no default value",
                                data.names().get(i));
                    }
                }
                return value;
            } catch (ReflectiveOperationException e) {
                return context.handleInstantiationProblem(getValueClass(), arguments, rewrapCtorProblem(context, e));
            }
        }

        // A replay must read the same value each time.
        private static boolean varies(@Nullable Object one, @Nullable Object other) {
            return one instanceof Comparable && !one.equals(other);
        }

        /**
         * Kotlin itself refuses a null, but would take 0 for a missing number. Reflection does not tell which parameters have defaults; one
         * that has none keeps any argument that it is given.
         */
        private static boolean isLacking(DataClass data, Object value, Object[] arguments, BitSet omitted, int place)
                throws ReflectiveOperationException {
            var type = data.primary().getParameterTypes()[place];
            var component = data.components().get(place);
            if (!type.isPrimitive() || !component.invoke(value).equals(arguments[place])) {
                return false;
            }
            var others = arguments.clone();
            others[place] = one(type);
            return component.invoke(create(data, others, omitted)).equals(others[place]);
        }

        private static Object one(Class<?> primitive) {
            if (primitive == boolean.class) {
                return true;
            }
            if (primitive == char.class) {
                return '1';
            }
            var widened = Array.newInstance(primitive, 1);
            Array.setByte(widened, 0, (byte) 1);
            return Array.get(widened, 0);
        }

        private static Object create(DataClass data, Object[] arguments, BitSet omitted)
                throws ReflectiveOperationException {
            Constructor<?> constructor = data.withDefaults();
            if (constructor == null) {
                return data.primary().newInstance(arguments);
            }
            var all = Arrays.copyOf(arguments, constructor.getParameterCount());
            for (int mask = 0; arguments.length + mask < all.length - 1; mask++) {
                var bits = omitted.get(mask * Integer.SIZE, (mask + 1) * Integer.SIZE);
                all[arguments.length + mask] = bits.isEmpty() ? 0 : (int) bits.toLongArray()[0];
            }
            return constructor.newInstance(all);
        }
    }
}

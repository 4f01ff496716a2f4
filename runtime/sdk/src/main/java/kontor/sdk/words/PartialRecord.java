package kontor.sdk.words;

import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Creates the record of a noun from some of its values. */
final class PartialRecord {
    private static final Map<Class<?>, Function<BigDecimal, Object>> NUMBERS = Map.of(
            Byte.class, BigDecimal::byteValueExact,
            Short.class, BigDecimal::shortValueExact,
            Integer.class, BigDecimal::intValueExact,
            Float.class, BigDecimal::floatValue,
            Double.class, BigDecimal::doubleValue,
            BigInteger.class, BigDecimal::toBigInteger,
            BigDecimal.class, number -> number);

    private PartialRecord() {}

    static <E> E of(Noun<E> noun, String id, List<Change<E>> changes) {
        var values = new HashMap<String, @Nullable Object>();
        values.put("id", id);
        for (var change : changes) {
            if (change.kind() != Change.Kind.SET && change.kind() != Change.Kind.CLEAR) {
                throw misfit(noun, "a change of '" + change.field() + "' that needs an old value; use to(...)");
            }
            values.put(change.field(), change.value());
        }
        var components = noun.type().getRecordComponents();
        var arguments = new @Nullable Object[components.length];
        for (int i = 0; i < components.length; i++) {
            var value = values.remove(components[i].getName());
            arguments[i] = value instanceof Long number ? fitted(noun, components[i], number) : value;
            if (arguments[i] == null && components[i].getType().isPrimitive()) {
                throw misfit(noun, "no value for '" + components[i].getName() + "', which cannot be null; add one");
            }
        }
        if (!values.isEmpty()) {
            throw misfit(noun, "values for " + values.keySet() + ", which are no components; leave them out");
        }
        return construct(noun.type(), arguments);
    }

    // NumberField.to(long) holds a Long, whatever the type of its field.
    private static Object fitted(Noun<?> noun, RecordComponent component, long number) {
        var type = MethodType.methodType(component.getType()).wrap().returnType();
        var convert = NUMBERS.get(type);
        try {
            return convert == null ? number : convert.apply(BigDecimal.valueOf(number));
        } catch (ArithmeticException _) {
            throw misfit(noun, number + " for '" + component.getName() + "', which is beyond the range of its type");
        }
    }

    private static <E> E construct(Class<E> type, @Nullable Object[] arguments) {
        try {
            var constructor = type.getDeclaredConstructor(Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof RuntimeException refusal ? refusal : new IllegalStateException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("every record has its canonical constructor", e);
        }
    }

    private static KontorException misfit(Noun<?> noun, String given) {
        return new KontorException(Code.VALUE_MISFIT, noun + ".of(...) was given " + given);
    }
}

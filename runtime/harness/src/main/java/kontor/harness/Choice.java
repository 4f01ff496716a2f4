package kontor.harness;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a constant of an enum in any case. Unlike picocli's own converter, it lists the constants as the manual writes them. */
record Choice<T>(Class<T> type) implements ITypeConverter<T> {
    /** Reads each option and parameter of the command that takes constants of an enum. */
    static void registerAll(CommandLine command) {
        command.getCommandSpec().args().stream()
                .flatMap(argument -> Arrays.stream(argument.auxiliaryTypes()))
                .filter(Class::isEnum)
                .forEach(type -> register(command, type));
    }

    private static <T> void register(CommandLine command, Class<T> type) {
        command.registerConverter(type, new Choice<>(type));
    }

    @Override
    public T convert(String text) {
        var constants = type.getEnumConstants();
        return Arrays.stream(constants)
                .filter(constant -> spelling(constant).equals(spelling(text)))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException("'" + text + "' is unknown; expected one of "
                        + Arrays.stream(constants).map(Choice::spelling).collect(Collectors.joining(", "))));
    }

    private static String spelling(Object name) {
        return name.toString().strip().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

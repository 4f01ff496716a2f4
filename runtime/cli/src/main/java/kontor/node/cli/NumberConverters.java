package kontor.node.cli;

import kontor.kernel.text.NumberText;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** Parses integer options by the same rules as all other numeric input. */
final class NumberConverters {
    private NumberConverters() {}

    /** Registers the converters with a command line and its subcommands. */
    static void addTo(CommandLine line) {
        line.registerConverter(int.class, NumberConverters::small)
                .registerConverter(Integer.class, NumberConverters::small)
                .registerConverter(long.class, NumberConverters::whole)
                .registerConverter(Long.class, NumberConverters::whole);
    }

    private static int small(String text) {
        long number = whole(text);
        if (number != (int) number) {
            throw new TypeConversionException("expected a smaller number, got '" + text + "'");
        }
        return (int) number;
    }

    private static long whole(String text) {
        try {
            return NumberText.whole(text);
        } catch (NumberFormatException e) {
            throw new TypeConversionException(e.getMessage() + ", got '" + text + "'");
        }
    }
}

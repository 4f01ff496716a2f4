package kontor.node.cli.transfer;

import java.nio.charset.Charset;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters for the options that describe a file's format. */
public final class FormatConverters {
    private FormatConverters() {}

    /** Parses one character, or the name of one, such as {@code tab} or {@code newline}. */
    public static final class CharacterConverter implements ITypeConverter<Character> {
        @Override
        public Character convert(String value) {
            return switch (value.toLowerCase(Locale.ROOT)) {
                case "tab", "\\t" -> '\t';
                case "newline", "\\n" -> '\n';
                case "comma" -> ',';
                case "semicolon" -> ';';
                default -> {
                    if (value.length() != 1) {
                        throw new TypeConversionException(
                                "'" + value + "' is not one character; expected one such as ; or tab");
                    }
                    yield value.charAt(0);
                }
            };
        }
    }

    /**
     * A parsed {@code --encoding}.
     *
     * @param mark whether the name asks for a byte-order mark
     */
    public record Encoding(Charset charset, boolean mark) {}

    /** Parses the name of an encoding; {@code utf-8-bom} asks for a byte-order mark. */
    public static final class EncodingConverter implements ITypeConverter<Encoding> {
        @Override
        public Encoding convert(String value) {
            var plain = value.replaceFirst("(?i)[-_ ]?(bom|sig)$", "");
            var charset = charset(plain);
            if (charset == null) {
                throw new TypeConversionException("'" + value
                        + "' is not a known encoding; expected one such as UTF-8, windows-1252 or UTF-16LE");
            }
            return new Encoding(charset, !plain.equals(value));
        }

        private static @Nullable Charset charset(String name) {
            try {
                return Charset.forName(name);
            } catch (IllegalArgumentException e) {
                return null;
            }
        }
    }
}

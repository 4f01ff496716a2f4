package kontor.kernel.model;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.deser.std.FromStringDeserializer;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.util.Currency;
import java.util.Locale;
import java.util.stream.Stream;
import kontor.sdk.spi.LocaleText;
import kontor.sdk.spi.Spelling;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Reads a locale in any {@link Spelling}. Jackson alone takes the script in {@code zh-Hant-TW} for a country, and so did
 * earlier releases, whose runs have recorded {@code zh_HANT_TW}.
 */
@ApiStatus.Internal
public final class Locales {
    /** The example in a locale's JSON Schema, which has no format for it. */
    public static final String EXAMPLE = "de_CH";

    private static final int MAX_LENGTH = 100;

    private Locales() {}

    /** Returns the spelling in which a rule writes a value. */
    static String usual(Spelling spelling, String text) {
        return switch (spelling) {
            case LOCALE -> LocaleText.ofKey(spelling.key(text)).toString();
            case CURRENCY -> text.toUpperCase(Locale.ROOT);
        };
    }

    /** Returns the locale that an earlier release made of the language tag of this one. */
    static Locale asMisread(String text) {
        return LocaleText.byPosition(LocaleText.ofKey(Spelling.LOCALE.key(text)).toLanguageTag());
    }

    /** Whether one text is a locale that an earlier release misread, and the other is what it made of it. */
    public static boolean isMisread(String earlier, String text) {
        var locale = text.length() > MAX_LENGTH ? Locale.ROOT : LocaleText.read(text);
        var isLocale = locale.getLanguage().length() <= 3
                && (text.equals(locale.toString()) || text.equals(locale.toLanguageTag()));
        if (!isLocale || !hasMisreadPart(locale)) {
            return false;
        }
        var misread = asMisread(text);
        return Stream.of(misread.toString(), misread.toLanguageTag())
                .map(Spelling::folded)
                .anyMatch(Spelling.folded(earlier)::equals);
    }

    private static boolean hasMisreadPart(Locale locale) {
        return !locale.getScript().isEmpty()
                || locale.hasExtensions()
                || (locale.getCountry().isEmpty() && !locale.getVariant().isEmpty());
    }

    /** Returns the module that reads locales, and also the currencies in lower case that earlier releases let in. */
    static SimpleModule module() {
        return new SimpleModule("kontor-spellings")
                .addDeserializer(Locale.class, new LocaleReader())
                .addDeserializer(Currency.class, new CurrencyReader())
                .addKeyDeserializer(Locale.class, new KeyDeserializer() {
                    @Override
                    public Object deserializeKey(String key, DeserializationContext context) throws IOException {
                        return context.readTreeAsValue(TextNode.valueOf(key), Locale.class);
                    }
                });
    }

    private static final class LocaleReader extends StdScalarDeserializer<Locale> {
        private static final long serialVersionUID = 1L;
        private static final FromStringDeserializer<?> JACKSONS = FromStringDeserializer.findDeserializer(Locale.class);

        LocaleReader() {
            super(Locale.class);
        }

        @Override
        public @Nullable Locale deserialize(JsonParser in, DeserializationContext context) throws IOException {
            var text = in.hasToken(JsonToken.VALUE_STRING) ? in.getText().strip() : null;
            var read = (Locale) JACKSONS.deserialize(in, context);
            return read == null || text == null ? read : LocaleText.corrected(read, text);
        }
    }

    private static final class CurrencyReader extends FromStringDeserializer<Currency> {
        private static final long serialVersionUID = 1L;

        CurrencyReader() {
            super(Currency.class);
        }

        @Override
        protected Currency _deserialize(String code, DeserializationContext context) throws IOException {
            try {
                return Currency.getInstance(usual(Spelling.CURRENCY, code));
            } catch (IllegalArgumentException e) {
                return (Currency) context.handleWeirdStringValue(Currency.class, code, "Unrecognized currency");
            }
        }
    }
}

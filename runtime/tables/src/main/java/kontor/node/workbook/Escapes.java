package kontor.node.workbook;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A workbook writes a character that XML lacks as {@code _x000B_}, and the underscore of such a text likewise. */
final class Escapes {
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

    /** LibreOffice also decodes fewer than four digits. The closing underscore may be that of the next escape. */
    private static final Pattern SPECIAL =
            Pattern.compile("_(?=[xX]\\p{XDigit}{1,4})|[\\x00-\\x08\\x0b-\\x1f\\x{fffe}\\x{ffff}\\x{d800}-\\x{dfff}]");

    private Escapes() {}

    static String decoded(String text) {
        return text.contains("_x")
                ? ESCAPE.matcher(text)
                        .replaceAll(found ->
                                Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(found.group(1)))))
                : text;
    }

    static String encoded(String text) {
        return SPECIAL.matcher(text)
                .replaceAll(found -> "_x"
                        + HexFormat.of()
                                .withUpperCase()
                                .toHexDigits(found.group().charAt(0)) + "_");
    }
}

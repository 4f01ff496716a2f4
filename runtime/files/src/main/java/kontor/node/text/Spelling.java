package kontor.node.text;

import com.ibm.icu.lang.UScript;
import com.ibm.icu.text.UnicodeSet;
import com.ibm.icu.util.LocaleData;
import com.ibm.icu.util.ULocale;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells words from the result of a wrong encoding, in which letters become symbols or capitals inside words (M„rz,
 * MŠrz), or letters that no language combines (Dvoøák). The alphabets are those of the Unicode CLDR.
 */
final class Spelling {
    private static final String LATIN = "de fr es pt it nl da no sv fi is ca et sq cs sk pl hu hr sl ro tr lt lv";
    private static final String OTHERS = "ru uk bg sr el he ar th ja ko zh zh_Hant";

    private static final List<UnicodeSet> ALPHABETS =
            Stream.of((LATIN + " " + OTHERS).split(" ")).map(Spelling::alphabet).toList();

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}&&[^ªºµ]]+");

    /** A control character, a part of a drawn box, or a symbol inside a word other than that of can’t or north–south. */
    private static final Pattern NEVER = Pattern.compile("[\\x80-\\x9f\\u2500-\\u259f\\p{Co}\\p{Cn}]"
            + "|\\p{L}[^\\p{ASCII}\\p{Ll}\\p{Lo}\\p{Lm}\\p{M}\\p{Z}’‘´–—…·\\u00ad]\\p{Ll}"
            + "|[À-ÖØ-öø-ÿ][¡-¨¬¯±¶¸]+\\p{L}" + "|\\p{Ll}[\\p{Lu}&&[^A-Z]]");

    /** Letters and symbols in places where their languages hardly have them, but where those of another encoding fall. */
    private static final Pattern RARE =
            Pattern.compile("[ìù]\\p{L}|[aeiouáíy][æø]|è[aeiouáíý]|[áíý]è|ø[áí]|ñ(?![aeiouáéíóú])"
                    + "|ý(?=[a-z])|[a-z]þ|^þ[aeiu]|^ý|^ð|[a-z]ï$|(?<![aeiouáéíýěů])[řč](?![aeiouáéíýěůlrkntm]|$)");

    /** A symbol at the end or the start of a word, as in Micha³. */
    private static final Pattern SYMBOL =
            Pattern.compile("\\p{L}{3}[³¹¾¿±¶¼¥£¢¤¦§¨¬¯¸„‚†‡ˆ‰ƒ˜]|[³¹¾±¶¼¥£¢¤¦¨¬¯¸†‡ˆ‰ƒ˜]\\p{L}{2}|^’\\p{IsGreek}{3}");

    /** Any character but a letter, a space, or one of the symbols that people type. */
    private static final Pattern EXOTIC = Pattern.compile(
            "[^\\p{ASCII}\\p{L}\\p{M}\\p{Z}\\p{Sc}\\p{Pd}\\p{Pi}\\p{Pf}\\u3000-\\u30ff\\uff00-\\uffef„‚´°§©®™¹²³½¼¾×÷±·•…¿¡№‰\\u00ad]");

    private Spelling() {}

    private static UnicodeSet alphabet(String language) {
        var locale = new ULocale(language);
        var letters = new UnicodeSet(LocaleData.getExemplarSet(locale, UnicodeSet.CASE_INSENSITIVE));
        if (language.equals("ja") || language.startsWith("zh")) {
            letters.addAll(LocaleData.getExemplarSet(locale, 0, LocaleData.ES_AUXILIARY));
        }
        // Turkish has the capital İ, and the old encodings have only the cedilla for Romanian.
        return letters.addAll(language.equals("tr") ? "İ" : language.equals("ro") ? "şŞţŢ" : "")
                .add('a', 'z')
                .add('A', 'Z')
                .freeze();
    }

    /** Returns whether nobody writes this. */
    static boolean isGarbled(String text) {
        return NEVER.matcher(text).find() || words(text).anyMatch(word -> longestAccentedRun(word) > 3);
    }

    /** Returns whether this is garbled, or at least unusual in every known language. */
    static boolean isUnusual(String text) {
        return isGarbled(text)
                || EXOTIC.matcher(text).find()
                || SYMBOL.matcher(text).find()
                || words(text).anyMatch(Spelling::isUnusualWord);
    }

    private static Stream<String> words(String text) {
        return WORD.matcher(text).results().map(found -> found.group());
    }

    private static boolean isUnusualWord(String word) {
        var mixed = word.chars().anyMatch(c -> c < 128) && word.chars().anyMatch(c -> !isLatin(c));
        return mixed
                || (word.length() > 1 && longestAccentedRun(word) == word.length())
                || ALPHABETS.stream().noneMatch(letters -> letters.containsAll(word))
                || RARE.matcher(word.toLowerCase(Locale.ROOT)).find();
    }

    private static int longestAccentedRun(String word) {
        int longest = 0;
        int run = 0;
        for (int i = 0; i < word.length(); i++) {
            run = word.charAt(i) >= 128 && isLatin(word.charAt(i)) ? run + 1 : 0;
            longest = Math.max(longest, run);
        }
        return longest;
    }

    private static boolean isLatin(int character) {
        return UScript.getScript(character) == UScript.LATIN;
    }
}

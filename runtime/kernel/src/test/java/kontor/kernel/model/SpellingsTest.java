package kontor.kernel.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import kontor.sdk.spi.Spelling;
import kontor.seeds.SeededTest;
import org.junit.jupiter.api.Test;

class SpellingsTest {
    record Shop(String name, Locale language, List<Currency> accepts, Map<Locale, String> titles) {}

    private static final Shape.Struct SHOP = Shapes.struct(Shop.class);

    @Test
    void eachLocaleOfJavaHasOneKeyOfItsOwnAndIsReadFromBothSpellings() {
        var byKey = new HashMap<String, Locale>();
        for (var locale : Locale.getAvailableLocales()) {
            var key = Spelling.LOCALE.key(locale.toString());
            assertThat(byKey.put(key, locale)).isNull();
            assertThat(Json.as(Json.of(locale), Locale.class)).isEqualTo(locale);
            assertThat(Locales.usual(Spelling.LOCALE, locale.toString())).isEqualTo(locale.toString());
            // No tag has the variants of ja_JP_JP, th_TH_TH and no_NO_NY.
            if (locale.getVariant().length() != 2 && !locale.equals(Locale.ROOT)) {
                assertThat(Spelling.LOCALE.key(locale.toLanguageTag())).isEqualTo(key);
                assertThat(String.valueOf(Json.as(Json.of(locale.toLanguageTag()), Locale.class)))
                        .isEqualToIgnoringCase(locale.toString());
            }
        }
    }

    @SeededTest(95)
    void anyTextHasSpellings(long seed) {
        var random = new Random(seed);
        var pieces = List.of("de", "IW", "und", "Hant", "419", "_", "-", "-", "#", "x", "u", "lvariant", "é", "\n");
        for (int i = 0; i < 5_000; i++) {
            var text = random.ints(random.nextInt(9), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            assertThat(Spellings.of(SHOP).at("language").asRulesWrite(Json.of(text)))
                    .contains(Json.of(text), Json.of(Locales.usual(Spelling.LOCALE, text.replace('_', '-'))));
        }
    }

    @Test
    void aStoredCurrencyInLowerCaseIsReadButANewOneIsRefused() {
        var stored = Json.parse("""
                {"name":"de-de","language":"de-de","accepts":["eur"],"titles":{"zh-Hant":"de-de"}}""");
        var read = new Shop(
                "de-de",
                Locale.GERMANY,
                List.of(Currency.getInstance("EUR")),
                Map.of(Locale.forLanguageTag("zh-Hant"), "de-de"));

        assertThat(Json.as(stored, Shop.class)).isEqualTo(read);
        assertThat(Spellings.of(SHOP).usual(stored)).isEqualTo(Json.of(read));
        assertThat(Misfits.of(SHOP, stored)).isEmpty();
        assertThat(Fit.whole(stored, SHOP, "").problems())
                .extracting(Problem::pointer)
                .containsExactly("/accepts/0");
    }

    @Test
    void aKeyOfAMapIsFoundInAnySpellingAndItsOwnComesFirst() {
        var shop = Json.parse("""
                {"titles":{"de_DE":"java","de-DE":"tag","fr-FR":null,"fr_FR":"french"}}""");

        assertThat(List.of("de_DE", "de-DE", "DE-de", "fr-FR", "de"))
                .map(key -> Spellings.of(SHOP).find(shop, "titles." + key).asText())
                .containsExactly("java", "tag", "tag", "french", "null");
    }

    @Test
    void aPartOfARecordDoesNotAnswerForTheWhole() {
        var part = new Shape.Struct(Shop.class, SHOP.fields().subList(0, 1), false);

        assertThat(List.of(part, SHOP, SHOP, part))
                .map(shape -> Spellings.of(shape).vary())
                .containsExactly(false, true, true, false);
    }

    @Test
    void whatAnEarlierReleaseMadeOfAScriptIsKnown() {
        assertThat(Locales.isMisread("zh_HANT_TW", "zh_TW_#Hant")).isTrue();
        assertThat(Locales.isMisread("zh-x-lvariant-TW", "zh-Hant-TW")).isTrue();
        assertThat(Locales.isMisread("zh_HANS_TW", "zh_TW_#Hant")).isFalse();
        assertThat(Locales.isMisread("de-DE", "de_DE")).isFalse();
        assertThat(Locales.isMisread("my", "my-plan")).isFalse();
        assertThat(Spellings.of(SHOP).at("language").asRulesWrite(Json.of("zh-Hant-TW")))
                .contains(Json.of("zh_HANT_TW"), Json.of("zh_TW_#Hant"));
    }
}

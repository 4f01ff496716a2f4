package kontor.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WireJsonTest {
    record Shop(Locale language, Map<Locale, Currency> prices) {}

    @Test
    void eachStoredSpellingOfALocaleOrCurrencyIsReadAsARuleReadsIt() {
        var taiwan = Locale.forLanguageTag("zh-Hant-TW");
        for (var text : new String[] {"zh-Hant-TW", "zh_TW_#Hant", "zh_HANT_TW"}) {
            var json = "{\"language\":\"%s\",\"prices\":{\"%1$s\":\"twd\"}}".formatted(text);

            assertThat(WireJson.as(WireJson.parse(json.getBytes(StandardCharsets.UTF_8)), Shop.class))
                    .isEqualTo(new Shop(taiwan, Map.of(taiwan, Currency.getInstance("TWD"))));
        }
    }
}

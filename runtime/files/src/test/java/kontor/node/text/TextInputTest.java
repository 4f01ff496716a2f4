package kontor.node.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Text is decoded as it was typed, or not at all. */
class TextInputTest {
    private static final String TEXT = "Name;Größe\r\nJörg Groß;1,85 € – “gut”\r\nÄnne Weiß;Straße\r\n";

    private static TextInput of(byte[] bytes, @Nullable String encoding) throws IOException {
        return TextInput.of(bytes, "names.csv", encoding == null ? null : Charset.forName(encoding));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aByteOrderMarkGivesTheEncodingAndIsNotText(String encoding) throws IOException {
        var text = of(("\ufeff" + TEXT).getBytes(encoding), null);
        assertThat(text.read()).isEqualTo(TEXT);
        assertThat(text.encoding().name()).isEqualTo(encoding + " with byte-order mark");
        assertThat(text.encoding().assumed()).isFalse();
    }

    @Test
    void utf16IsKnownWithoutAMark() throws IOException {
        assertThat(of(TEXT.getBytes(UTF_16LE), null).read()).isEqualTo(TEXT);
        assertThat(of(TEXT.getBytes(UTF_16BE), null).read()).isEqualTo(TEXT);
    }

    @Test
    void validUtf8IsUtf8AndWhatIsNotIsWindows1252() throws IOException {
        assertThat(of(TEXT.getBytes(UTF_8), null).encoding().name()).isEqualTo("UTF-8");
        var windows = of(TEXT.getBytes("windows-1252"), null);
        assertThat(windows.read()).isEqualTo(TEXT);
        assertThat(windows.encoding().name()).isEqualTo("Windows-1252");
        assertThat(windows.encoding().assumed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"IBM850", "x-MacRoman", "windows-1250", "windows-1251", "KOI8-R"})
    void otherEncodingsAreNotGuessed(String encoding) throws IOException {
        var typed = encoding.equals("windows-1251") || encoding.equals("KOI8-R") ? "Привет, мир" : "März für Łódź";
        var bytes = typed.getBytes(encoding);
        assertThatThrownBy(() -> of(bytes, null)).hasMessageContaining("names.csv: the encoding cannot be detected");
        assertThat(of(bytes, encoding).read()).isEqualTo(new String(bytes, encoding));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "windows-1250|Dvořák Černý Němec Růžička Procházka Kučera Veselý Šťastný Křížek Beneš Sedláček",
                "ISO-8859-2|Wałęsa Wiśniewski Wójcik Kamiński Woźniak Dąbrowski Kozłowski Żak Zając Śliwa Mąka",
                "windows-1254|Yılmaz Şahin Çelik Yıldız Öztürk Aydın Doğan Kılıç Şimşek Erdoğan Işık",
                "windows-1251|Иванов Смирнова Кузнецов Попов Васильев Петрова Соколов Михайлов Новиков Фёдоров Москва",
                "KOI8-R|Иванов Смирнова Кузнецов Попов Васильев Петрова Соколов Михайлов Новиков Фёдоров Москва",
                "windows-1253|Παπαδόπουλος Γεωργίου Νικολάου Οικονόμου Δημητρίου Βασιλείου Μακρής Ιωάννου Αθήνα Πάτρα",
                "windows-31j|佐藤 鈴木 高橋 田中 伊藤 渡辺 さくら ヤマダ よしだ 東京都 株式会社",
                "IBM850|Müller Groß Schäfer Köhler Weiß Jäger Böhm Krüger Schröder Öztürk",
                "x-MacRoman|Müller Groß Schäfer Köhler Weiß Jäger Böhm Krüger Schröder Öztürk"
            })
    void enoughWordsTellTheirEncodingHoweverLateTheyCome(String encoding, String words) throws IOException {
        var typed = "id;name\n".repeat(20_000) + words.replace(' ', '\n');
        var text = of(typed.getBytes(encoding), null);
        assertThat(text.read().substring(160_000)).isEqualTo(words.replace(' ', '\n'));
        assertThat(text.encoding().assumed()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1250,Dvořák",
        "windows-1250,Michał",
        "windows-1250,Kamiński",
        "windows-1254,Yılmaz",
        "windows-1251,Ян"
    })
    void oneWordOfAnotherLanguageIsAskedForWithItsLine(String encoding, String word) {
        assertThatThrownBy(() -> of(("name\r\nAda\r\n" + word).getBytes(encoding), null))
                .hasMessageContaining("line 3 may read")
                .hasMessageContaining("'" + word + "' (" + encoding + ")");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Søren",
                "Hélène",
                "Muñoz",
                "João",
                "Niccolò",
                "Åsa",
                "Bjørn Høie",
                "Jääskeläinen",
                "Sigurður",
                "Þór",
                "Veselý",
                "5 m³",
                "£5",
                "12 €",
                "1º",
                "à",
                "où",
                "Curaçao",
                "Gaëlle",
                "Anaïs",
                "São Paulo",
                "½",
                "© Acme™",
                "Nicolò Cantù",
                "Ærø",
                "Pièce",
                "Œuvre",
                "Šimek",
                "§ 3",
                "µg",
                "„gut“",
                "Île",
                "È vero",
                "Straße",
                "Voilà",
                "créé",
                "Ångström"
            })
    void oneWesternWordNeedsNoQuestion(String word) throws IOException {
        var bytes = ("name\n" + word).getBytes("windows-1252");
        assertThat(of(bytes, null).encoding().name()).isEqualTo("Windows-1252");
    }

    @Test
    void aLineOfAnotherEncodingInUtf8IsNamed() {
        var bytes = ("name\nM\u00c3\u00bcller\nGro\u00df\n").getBytes(StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> of(bytes, null)).hasMessageContaining("parts are UTF-8, but line 3 is not");
        assertThatThrownBy(() -> of(bytes, "UTF-8").read()).hasMessageContaining("line 3 has bytes");
    }

    @Test
    void wordsOfManyLanguagesAreWordsInWindows1252() throws IOException {
        var typed =
                "L’été à la plage; Þórður Ólafsson; coöperatie; señor; can’t; north–south; MÜLLER; 20 °C; CAFÉ; naïveté";
        assertThat(of(typed.getBytes("windows-1252"), null).read()).isEqualTo(typed);
    }

    @Test
    void bytesThatAreNoTextInTheGivenEncodingAreRefusedWithTheirPlace() throws IOException {
        var text = of(TEXT.getBytes("windows-1252"), "UTF-8");
        assertThatThrownBy(text::read).hasMessageContaining("not valid in UTF-8");
    }

    @Test
    void aMarkIsNoTextWhereTheEncodingIsGivenToo() throws IOException {
        assertThat(of(("\ufeff" + TEXT).getBytes(UTF_8), "UTF-8").read()).isEqualTo(TEXT);
        assertThat(of(("\ufeff" + TEXT).getBytes(UTF_16LE), "UTF-16").read()).isEqualTo(TEXT);
        assertThat(of(("\ufeff" + TEXT).getBytes(UTF_16LE), "UTF-16LE").read()).isEqualTo(TEXT);
    }

    @Test
    void nothingIsText() throws IOException {
        assertThat(of(new byte[0], null).read()).isEmpty();
        assertThat(of("a".getBytes(StandardCharsets.US_ASCII), null).read()).isEqualTo("a");
    }
}

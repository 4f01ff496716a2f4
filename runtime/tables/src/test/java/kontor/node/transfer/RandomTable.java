package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/**
 * A random table of patients as a person keeps it, with titles, totals and footers, and apart from any file format.
 *
 * @param language the language of its names
 * @param lines its lines below the header
 * @param title a line above the header, or null
 */
record RandomTable(
        Language language, List<Line> lines, @Nullable String title) {
    /** The columns, which are fields of {@link Patients#fields()}. */
    static final List<String> HEADER = List.of("id", "lastName", "address.zip", "born", "insured", "visits", "weight");

    /** Family names, the words for a total, and the encodings beside Unicode that such a file may have. */
    enum Language {
        ENGLISH(
                "Smith,O'Brien,Jones,Taylor,Brown,Total,Davies,Evans,Wilson,Thomas,Roberts",
                "Grand Total,Overall,Balance",
                "US-ASCII"),
        GERMAN(
                "Müller,Groß,Schäfer,Köhler,Weiß,Jäger,Böhm,Krüger,Schröder,Günther,Möller,Öztürk,Meyer,Bäcker",
                "Gesamtergebnis,Ergebnis,Endsumme",
                "windows-1252,IBM850,x-MacRoman"),
        WESTERN(
                "Lefèvre,François,Muñoz,García,Sørensen,Åberg,Gonçalves,João,Niccolò,Hélène,Benoît,Jääskeläinen,Þórður,Noël",
                "Total général,Montant,Yhteensä",
                "windows-1252,IBM850"),
        CZECH(
                "Dvořák,Černý,Němec,Růžička,Procházka,Kučera,Veselý,Horák,Šťastný,Křížek,Beneš,Sedláček,Doležal,Kovář",
                "Celkový součet,Součet,Dohromady",
                "windows-1250,ISO-8859-2,IBM852"),
        POLISH(
                "Wałęsa,Wiśniewski,Wójcik,Kamiński,Zieliński,Szymański,Woźniak,Dąbrowski,Kozłowski,Król,Żak,Pawłowski,Zając",
                "Suma końcowa,Łącznie,Ogółem",
                "windows-1250,ISO-8859-2,IBM852"),
        TURKISH(
                "Yılmaz,Şahin,Çelik,Yıldız,Yıldırım,Öztürk,Aydın,Doğan,Kılıç,Şimşek,Erdoğan,Güneş,Işık,Koç",
                "Genel Toplam,Yekün",
                "windows-1254"),
        RUSSIAN(
                "Иванов,Смирнова,Кузнецов,Попов,Васильев,Петрова,Соколов,Михайлов,Новиков,Фёдоров,Морозов,Волков,Лебедев",
                "Общий итог,Сумма",
                "windows-1251,KOI8-R,IBM866"),
        GREEK(
                "Παπαδόπουλος,Γεωργίου,Νικολάου,Οικονόμου,Δημητρίου,Βασιλείου,Μακρής,Ιωάννου,Αλεξίου,Άγγελος,Κωνσταντίνου",
                "Γενικό άθροισμα,Άθροισμα",
                "windows-1253,ISO-8859-7"),
        JAPANESE("佐藤,鈴木,高橋,田中,伊藤,渡辺,山本,中村,小林,加藤,さくら,ヤマダ,よしだ,サイトウ", "総合計,計", "windows-31j,EUC-JP");

        private final String names;
        private final String totals;
        private final String encodings;

        Language(String names, String totals, String encodings) {
            this.names = names;
            this.totals = totals;
            this.encodings = encodings;
        }

        List<String> names() {
            return List.of(names.split(","));
        }

        List<String> totals() {
            return List.of(totals.split(","));
        }

        List<String> encodings() {
            return List.of(encodings.split(","));
        }
    }

    /**
     * A line of the table.
     *
     * @param cells a String, LocalDate, Boolean, Long, BigDecimal or null for each column; a footer has only one
     * @param isData false for a total or a footer
     */
    record Line(List<@Nullable Object> cells, boolean isData) {
        String id() {
            return String.valueOf(cells.getFirst());
        }

        /** Returns the row that an import must make of it. */
        ObjectNode entity() {
            var entity = Json.object();
            for (int i = 0; i < HEADER.size(); i++) {
                var name = HEADER.get(i);
                (name.contains(".") ? entity.putObject("address") : entity)
                        .set(name.substring(name.indexOf('.') + 1), Json.of(cells.get(i)));
            }
            return entity;
        }
    }

    static RandomTable next(RandomGenerator random) {
        var language = any(random, List.of(Language.values()));
        var lines = new ArrayList<Line>();
        var prefix = any(random, List.of("p-", "", "K", "00"));
        var grouped = random.nextInt(4) == 0;
        var label = any(random, language.totals());
        int size = random.nextBoolean() ? random.nextInt(2, 8) : random.nextInt(8, 60);
        var group = new ArrayList<Line>();
        for (int i = 1; i <= size; i++) {
            group.add(row(random, language, prefix + i));
            lines.add(group.getLast());
            if (grouped && (i == size || (group.size() > 1 && random.nextInt(4) == 0))) {
                lines.add(total(label + " " + (char) ('A' + lines.size() % 26), group));
                group.clear();
            }
        }
        if (random.nextBoolean()) {
            lines.add(total(label, lines.stream().filter(Line::isData).toList()));
        }
        if (random.nextInt(4) == 0) {
            lines.add(new Line(List.of("Exported by " + any(random, language.names())), false));
        }
        return new RandomTable(language, lines, random.nextInt(4) == 0 ? "Report 2024" : null);
    }

    static <T> T any(RandomGenerator random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private static Line row(RandomGenerator random, Language language, String id) {
        var cells = new ArrayList<@Nullable Object>();
        cells.add(id);
        cells.add(any(random, language.names())
                + any(random, List.of("", "", "", "", ", Jr.", " \"Jo\"", "; Co", "\nc/o Ltd")));
        cells.add("%05d".formatted(random.nextInt(1_000, 30_000)));
        cells.add(LocalDate.of(1940, 1, 1).plusDays(random.nextInt(30_000)));
        cells.add(random.nextBoolean());
        cells.add(random.nextInt(5) == 0 ? null : Long.valueOf(random.nextInt(1, 3_000)));
        cells.add(BigDecimal.valueOf(random.nextInt(-200_000, 900_000) / any(random, List.of(1, 1, 100)), 2));
        return new Line(cells, true);
    }

    private static Line total(String label, List<Line> rows) {
        var cells = new ArrayList<@Nullable Object>(List.of(label));
        while (cells.size() < HEADER.size() - 1) {
            cells.add(null);
        }
        cells.add(rows.stream()
                .map(row -> (BigDecimal) Objects.requireNonNull(row.cells.getLast()))
                .reduce(BigDecimal.ZERO, BigDecimal::add));
        return new Line(cells, false);
    }

    /**
     * The comparison of an import with the table.
     *
     * @param wrong the rows that came with other values, or that are no data
     * @param missing the ids of the rows that did not come
     * @param refused the refusals, each with its place
     */
    record Outcome(List<String> wrong, List<String> missing, List<String> refused) {}

    /** Reads a file of this table. */
    Outcome compare(ImportFile file) throws IOException {
        Map<String, JsonNode> expected = new HashMap<>();
        lines.stream().filter(Line::isData).forEach(line -> expected.put(line.id(), line.entity()));
        var wrong = new ArrayList<String>();
        var refused = new ArrayList<String>();
        file.each(item -> {
            var entity = item.entity();
            if (entity == null) {
                refused.add(file.place(item) + ": " + item.reason());
                return;
            }
            var meant = expected.remove(entity.path("id").asText());
            if (meant == null || !meant.equals(RandomTable::byValue, entity)) {
                wrong.add(file.place(item) + " came as " + entity + ", not as " + meant);
            }
        });
        return new Outcome(wrong, List.copyOf(expected.keySet()), refused);
    }

    private static int byValue(JsonNode one, JsonNode other) {
        return one.isNumber() && other.isNumber()
                ? one.decimalValue().compareTo(other.decimalValue())
                : one.equals(other) ? 0 : 1;
    }
}

package kontor.node.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.node.access.Caller.Answer;
import kontor.node.http.Rentals;
import kontor.node.workbook.Value;
import kontor.node.workbook.Workbook;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node's sums, workbooks and layouts cover all matching rows, exactly, and within the caller's roles. */
@Tag("slow")
class TablesTest {
    @TempDir
    private static Path folder;

    private static Rentals rentals;

    @BeforeAll
    static void start() throws Exception {
        rentals = Rentals.start(folder);
    }

    @AfterAll
    static void stop() {
        rentals.close();
    }

    private static String of(String renter) {
        return "where=" + URLEncoder.encode("{\"by\":\"" + renter + "\"}", UTF_8);
    }

    private static List<String> lines(Answer sums, String part) {
        assertThat(sums.status()).as(sums.text()).isEqualTo(200);
        return sums.json()
                .path(part)
                .valueStream()
                .map(line -> line.valueStream().map(value -> value.asText()).collect(Collectors.joining(" ")))
                .toList();
    }

    private static List<List<Value>> download(String query) throws IOException, InterruptedException {
        var file = Files.createTempFile(folder, "rentals", ".xlsx");
        var request = HttpRequest.newBuilder(URI.create(rentals.root().url() + "/workbooks/Rental?" + query))
                .header("Authorization", "Bearer " + rentals.root().key());
        try (var http = HttpClient.newHttpClient()) {
            assertThat(http.send(request.build(), BodyHandlers.ofFile(file)).statusCode())
                    .isEqualTo(200);
        }
        var rows = new ArrayList<List<Value>>();
        var workbook = Workbook.open(file);
        workbook.read(
                workbook.sheets().getFirst(),
                row -> rows.add(List.copyOf(row.cells().values())));
        return rows;
    }

    @Test
    void eachCurrencyHasSumsOfItsOwnWithAllDigits() {
        var ada = rentals.renter("Ada");
        rentals.rental(ada, "'price':9007199254740993.10,'currency':'CHF','deposit':{'amount':5,'currency':'USD'}");
        rentals.rental(ada, "'price':0.20,'currency':'CHF','bike':'b','deposit':{'amount':7,'currency':'JPY'}");
        rentals.rental(ada, "'price':1.005,'currency':'KWD','bike':'b'");
        rentals.rental(ada, "'price':3");

        var sums = rentals.root().get("/sums/Rental?sum=price&by=bike&" + of(ada));

        assertThat(lines(sums, "totals"))
                .containsExactly("null CHF 2 9007199254740993.30", "null KWD 1 1.005", "null null 1 3");
        assertThat(lines(sums, "groups"))
                .containsExactly("null CHF 1 9007199254740993.10", "b CHF 1 0.20", "b KWD 1 1.005", "null null 1 3");
        assertThat(lines(rentals.root().get("/sums/Rental?sum=deposit.amount&" + of(ada)), "totals"))
                .containsExactly("null JPY 1 7", "null USD 1 5", "null null 2 0");
    }

    @ParameterizedTest
    @CsvSource({
        "over=returned, 2026-03-01",
        "over=returned&zone=Europe/Zurich, 2026-04-01",
        "over=returned&per=day&zone=America/Lima, 2026-03-31",
        "over=from&per=day&zone=America/Lima, 2026-05-31",
        "over=from&per=week, 2026-05-25",
        "over=from&per=quarter, 2026-04-01",
        "over=from&per=year, 2026-01-01"
    })
    void anInstantFallsIntoThePeriodOfTheZoneAndADateIntoItsOwn(String query, String start) {
        var ada = rentals.renter("Ada");
        rentals.rental(ada, "'price':2,'from':'2026-05-31','returned':'2026-03-31T22:30:00Z'");
        rentals.rental(ada, "'price':5");

        assertThat(lines(rentals.root().get("/sums/Rental?sum=price&" + query + "&" + of(ada)), "periods"))
                .containsExactly(start + " null 1 2", "null null 1 5");
    }

    @Test
    void sumsAndWorkbooksCoverMoreRowsThanAPageHas() throws Exception {
        var ada = rentals.renter("Ada");
        for (int from : List.of(0, 600)) {
            var rows = IntStream.range(from, from + 600)
                    .mapToObj(
                            i -> "{'id':'n%d','by':'%s','status':'out','price':0.01,'metres':%d}".formatted(i, ada, i));
            rentals.root().post("/import/Rental/no-rules", rows.collect(Collectors.joining(",", "{'rows':[", "]}")));
        }

        assertThat(lines(rentals.root().get("/sums/Rental?sum=price&" + of(ada)), "totals"))
                .containsExactly("null null 1200 12.00");
        var sheet = download("columns=id&sort=-metres&" + of(ada));
        assertThat(sheet).hasSize(1201).doesNotHaveDuplicates();
        assertThat(sheet.get(1)).containsExactly(new Value.Text("n1199"));
    }

    @Test
    void aWorkbookHasTheChosenColumnsAndTextStaysText() throws Exception {
        var ada = rentals.renter("Ada");
        rentals.rental(
                ada, "'price':1,'note':'=1+1','metres':9007199254740993,'deposit':{'amount':5.50,'currency':'USD'}");

        var sheet = download("columns=note,metres,deposit.amount,createdAt&" + of(ada));

        assertThat(sheet.getFirst())
                .map(cell -> ((Value.Text) cell).text())
                .containsExactly("note", "metres", "deposit.amount", "createdAt");
        assertThat(sheet.get(1)).startsWith(new Value.Text("=1+1"), new Value.Text("9007199254740993"));
        assertThat(((Value.Amount) sheet.get(1).get(2)).exact()).isEqualTo(new BigDecimal("5.50"));
        assertThat(sheet.get(1).get(3)).isInstanceOf(Value.Time.class);
        assertThat(download(of(ada)).getFirst()).contains(new Value.Text("id"), new Value.Text("deposit.currency"));
    }

    @Test
    void aDownloadThatFailsIsCutOffInsteadOfEnded() {
        var ada = rentals.renter("Ada");
        rentals.rental(ada, "'price':1,'note':'" + "x".repeat(40_000) + "'");

        assertThatThrownBy(() -> download(of(ada))).isInstanceOf(IOException.class);
    }

    @Test
    void personalValuesCountUntilThePersonIsForgotten() throws Exception {
        var ada = rentals.renter("Ada");
        rentals.rental(ada, "'price':1,'damage':12.50");
        var sums = "/sums/Rental?sum=damage&" + of(ada);
        assertThat(lines(rentals.root().get(sums), "totals")).containsExactly("null null 1 12.50");
        assertThat(download("columns=status,damage&" + of(ada)).get(1)).hasSize(2);

        rentals.root().post("/db/Renter/" + ada + "/forget", "");

        assertThat(lines(rentals.root().get(sums), "totals")).containsExactly("null null 1 0");
        assertThat(download("columns=status,damage&" + of(ada)).get(1)).containsExactly(new Value.Text("booked"));
    }

    @Test
    void aLayoutNamesOnlyTheNounsAndWritesThatTheRolesAllow() {
        var narrow = rentals.with("read:Rental", "read:Bike");

        assertThat(rentals.with("read:Rental", "read:Bike", "read:Renter")
                        .get("/layouts/Rental")
                        .json()
                        .path("references"))
                .hasToString("{\"by\":\"Renter\",\"bike\":\"Bike\",\"extras.spare\":\"Bike\"}");
        assertThat(narrow.get("/layouts/Rental").text())
                .doesNotContain("Renter")
                .contains("\"mayChange\":false");
        for (var route : List.of("layouts", "sums", "workbooks")) {
            assertThat(narrow.get("/" + route + "/Renter").status()).isEqualTo(403);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "sums/Rental?sum=note, KON-3431",
        "sums/Rental?by=extras, KON-3431",
        "sums/Rental?over=price, KON-3431",
        "sums/Rental?sum=prize, KON-3430",
        "sums/Rental?zone=Mars, Europe/Zurich",
        "sums/Rental?per=hour, quarter",
        "workbooks/Rental?columns=prize, KON-3430",
        "workbooks/Rental?sort=prize, prize"
    })
    void aRequestThatMakesNoSenseIsRefusedWithTheCause(String path, String cause) {
        var answer = rentals.root().get("/" + path);

        assertThat(answer.status()).isBetween(400, 422);
        assertThat(answer.text()).contains(cause);
    }
}

package kontor.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import kontor.kernel.model.Json;
import kontor.node.transfer.CsvExport.Form;
import kontor.seeds.Seeded;
import kontor.seeds.Seeds;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Exported rows are imported unchanged, whatever they contain. */
class RoundTripTest {
    private static final int ROWS = 300;

    @TempDir
    private Path folder = Path.of("");

    static List<Form> forms() {
        return List.of(
                Form.USUAL,
                new Form(StandardCharsets.UTF_8, true, ';', ','),
                new Form(StandardCharsets.UTF_16LE, true, '\t', ','),
                new Form(StandardCharsets.UTF_8, false, '|', '.'));
    }

    @ParameterizedTest
    @MethodSource("forms")
    @Seeded
    void anyRowsComeBackAsTheyWere(Form form) {
        Seeds.of(1).forEach(seed -> {
            var patients = new Patients(new SplittableRandom(seed));
            var rows = IntStream.range(0, ROWS)
                    .mapToObj(i -> patients.next("p-" + i))
                    .toList();
            var file = folder.resolve("patients.csv");
            try (var table = CsvExport.to(Files.newOutputStream(file), Patients.fields(), form)) {
                rows.forEach(table::write);
            }
            var read = new ArrayList<ObjectNode>();
            ImportFile.open(file, Patients.fields(), ImportOptions.NONE, Questions.NOBODY)
                    .each(item -> {
                        assertThat(item.reason())
                                .as("seed %d, line %d", seed, item.line())
                                .isNull();
                        read.add(item.entity());
                    });
            assertThat(read).as("seed %d", seed).hasSize(ROWS);
            for (int i = 0; i < ROWS; i++) {
                assertThat(Json.text(withoutEmptyAddress(read.get(i))))
                        .as("seed %d, row %d", seed, i)
                        .isEqualTo(Json.text(rows.get(i)));
            }
        });
    }

    // An absent record is imported as its empty components; the node turns those into a record or null.
    private static ObjectNode withoutEmptyAddress(ObjectNode row) {
        if (row.path("address").properties().stream()
                .allMatch(part -> part.getValue().isNull())) {
            row.putNull("address");
        }
        return row;
    }
}

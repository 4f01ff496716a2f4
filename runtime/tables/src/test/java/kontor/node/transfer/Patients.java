package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.JsonSchema;
import kontor.kernel.model.Shapes;
import kontor.node.transfer.words.Patient;

/** Patients with every value that a field may have, and the fields as a node describes them. */
public final class Patients {
    private static final List<String> PIECES = List.of(
            "=",
            "+",
            "-",
            "@",
            "'",
            "\"",
            ";",
            ",",
            "\t",
            "|",
            "\r",
            "\n",
            "\r\n",
            " ",
            "\u00a0",
            "1",
            "0",
            ".",
            "a",
            "Ä",
            "ß",
            "€",
            "😀",
            "[",
            "]",
            "{",
            "}",
            "null",
            "true",
            "12,50",
            "01/02/2024",
            "sep=;",
            "#",
            "\\",
            "\ufeff",
            "\u200b",
            "İ");

    private final RandomGenerator random;

    public Patients(RandomGenerator random) {
        this.random = random;
    }

    public static NounFields fields() {
        var openApi = Json.object();
        openApi.putObject("components").putObject("schemas").set("Patient", schema());
        var fields = NounFields.of("Patient", openApi);
        if (fields == null) {
            throw new IllegalStateException("the schema has no id");
        }
        return fields;
    }

    private static JsonNode schema() {
        return JsonSchema.forApi(Shapes.struct(Patient.class));
    }

    /** A patient as a node stores it. */
    public ObjectNode next(String id) {
        var patient = Json.object().put("id", id).put("lastName", text());
        patient.set("firstName", Json.of(maybe(_ -> text())));
        patient.set("born", Json.of(maybe(_ -> LocalDate.ofEpochDay(random.nextInt(-30_000, 30_000)))));
        patient.set("weight", Json.of(maybe(_ -> decimal())));
        patient.set("visits", Json.of(maybe(_ -> random.nextLong() >> random.nextInt(64))));
        patient.set("insured", Json.of(maybe(_ -> random.nextBoolean())));
        patient.set("status", Json.of(maybe(i -> Patient.Status.values()[i % 3])));
        patient.set(
                "address", Json.of(maybe(_ -> new Patient.Address(text(), maybe(_ -> text()), maybe(_ -> text())))));
        patient.set(
                "allergies",
                Json.of(maybe(
                        i -> IntStream.range(0, i % 4).mapToObj(_ -> text()).toList())));
        patient.put("email", id + "@example.com");
        patient.set("seenAt", Json.of(maybe(_ -> Instant.ofEpochMilli(random.nextLong(4_000_000_000_000L)))));
        patient.set("stay", Json.of(maybe(_ -> Duration.ofSeconds(random.nextInt()))));
        patient.set("wakesAt", Json.of(maybe(_ -> LocalTime.ofSecondOfDay(random.nextInt(86_400)))));
        patient.set(
                "next",
                Json.of(maybe(_ -> Instant.ofEpochSecond(random.nextInt())
                        .atOffset(ZoneOffset.UTC)
                        .toLocalDateTime())));
        patient.set("score", Json.of(maybe(_ -> decimal())));
        patient.set("contacts", Json.of(maybe(_ -> List.of(new Patient.Contact(text(), maybe(_ -> text()))))));
        patient.set("labels", Json.of(maybe(_ -> Map.of("a", text()))));
        return (ObjectNode) Fit.whole(patient, Shapes.struct(Patient.class), "").value();
    }

    @org.jspecify.annotations.Nullable
    private <T> T maybe(IntFunction<T> value) {
        return random.nextInt(4) == 0 ? null : value.apply(random.nextInt(1_000));
    }

    private BigDecimal decimal() {
        return new BigDecimal(BigInteger.valueOf(random.nextInt(-20_000, 2_000_000)), random.nextInt(6));
    }

    private String text() {
        var text = new StringBuilder();
        for (int i = random.nextInt(5); i > 0; i--) {
            text.append(PIECES.get(random.nextInt(PIECES.size())));
        }
        return text.toString();
    }
}

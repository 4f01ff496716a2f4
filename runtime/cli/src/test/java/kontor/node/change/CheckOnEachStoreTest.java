package kontor.node.change;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.seeds.Repeats;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On each store, the check finds the pending messages and the rows that a release does not fit, and duplicates stay reserved. */
@Tag("slow")
class CheckOnEachStoreTest {
    private static final Sources BANK =
            Sources.of("bank", "Bank").type("bank.Loan", """
                    @Noun public record Loan(String id, String order, @Personal String mail, long owed, List<Part> parts) {
                        public record Part(BigDecimal rate) {}
                        @Verb public record Fee(String id, long cents) {}
                        @Verb({"late", "remind"}) public record News(String id) {}
                    }""").type("bank.Bank", """
                    public final class Bank implements Business {
                        final Rule plan = on($.Loan.late, loan -> {
                            send($.Loan.fee, new Loan.Fee(loan.id(), 500), in(days(900)));
                            send($.Loan.remind, loan, in(days(7)));
                        });
                        final Rule fee = on($.Loan.fee, fee -> {}).debounce(hours(1));
                        final Rule remind = on($.Loan.remind, loan -> {});
                    }""");
    private static final Sources STRICT = BANK.edit("String order", "@Unique String order")
            .edit("String mail", "@Unique String mail")
            .edit("long owed", "@AtLeast(0) long owed")
            .edit("BigDecimal rate", "@Decimals(1) BigDecimal rate")
            .edit("long cents", "int cents, int tax")
            .edit("500", "500, 1")
            .edit("final Rule remind", "// ");

    @TempDir
    Path folder;

    @Test
    void theEmbeddedStoreIsChecked() throws Exception {
        check("");
    }

    @Test
    void soIsPostgres() throws Exception {
        check(StoreSettings.postgres(folder));
    }

    @Test
    @Repeats({"CheckOnEachStoreTest#soIsPostgres", "CassandraStoreContractTest"})
    void soIsCassandra() throws Exception {
        check(StoreSettings.cassandra(folder, "checking"));
    }

    private void check(String settings) throws Exception {
        var jar = STRICT.jar(folder).toString();
        try (var stage = new Stage(folder, BANK, settings + "kontor.shards = 4")) {
            var bank = stage.operator();
            List.of("a", "b", "c").forEach(id -> create(bank, id, "o-1", "ada@example.com"));
            bank.write("POST", "/db/Loan", "{'id':'d','order':'o-2','mail':'d','owed':-1,'parts':[{'rate':0.25}]}");
            bank.awaitState(bank.send("Loan.late", "{'id':'a'}"), "completed");
            bank.awaitState(bank.send("Loan.fee", "{'id':'b','cents':1}"), "waiting");

            var printed = kontor("check", "--business", jar, "--url", bank.url());

            assertThat(printed.exit()).as(printed.err()).isOne();
            assertThat(printed.out())
                    .contains(
                            "Loan.fee.tax, 1 delayed message: has no value",
                            "Loan.fee.tax, 1 queued message: has no value",
                            "Loan.remind, 1 delayed message: its rule is gone",
                            "Loan.order, 3 rows: violates @Unique",
                            "Loan.mail, 3 rows: violates @Unique",
                            "Loan.owed, 1 row: violates @AtLeast(0); correct 'd'",
                            "Loan.parts.rate, 1 row: violates @Decimals(1); correct 'd'");
            assertThat(stage.deploy(Path.of(jar)).messages()).hasSize(3);
            correctDuplicates(bank);
        }
        var direct = List.of(
                "check",
                "--business",
                jar,
                "--conf",
                folder.resolve("kontor.conf").toString());
        var data = settings.isEmpty() ? List.of("--data", folder.resolve("data").toString()) : List.<String>of();
        Function<String, Integer> exit = accepted -> kontor(Stream.of(direct, data, List.of("--dropping", accepted))
                        .flatMap(List::stream)
                        .toArray(String[]::new))
                .exit();
        assertThat(exit.apply("Loan.fee.tax")).isOne();
        assertThat(exit.apply("Loan.fee.tax,Loan.remind")).isZero();
    }

    private static void correctDuplicates(Operator bank) {
        assertThat(create(bank, "new", "o-2", "new")).isEqualTo("KON-2411");
        for (var id : List.of("a", "c", "b")) {
            assertThat(create(bank, "new", "o-1", "new")).isEqualTo("KON-2411");
            assertThat(create(bank, "new", "new", "Ada@example.com")).isEqualTo("KON-2411");
            bank.write("PATCH", "/db/Loan/" + id, "{'order':'%s','mail':'%<s'}".formatted(id));
        }
        assertThat(create(bank, "new", "o-1", "ada@example.com")).isEmpty();
    }

    /** Returns the code of the refusal; empty if there is none. */
    private static String create(Operator bank, String id, String order, String mail) {
        return bank.call(
                        "POST",
                        "/db/Loan",
                        "{'id':'%s','order':'%s','mail':'%s','owed':0,'parts':[]}".formatted(id, order, mail))
                .path("code")
                .asText();
    }
}

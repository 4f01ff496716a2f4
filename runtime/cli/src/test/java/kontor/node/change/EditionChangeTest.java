package kontor.node.change;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A business moves to edition 2, and an operator meets what differs there. */
@Tag("slow")
final class EditionChangeTest extends OnStage {
    private static final String RAISE =
            "db.update($.Singer, singer.id(), $.Singer.fee.to(db.get($.Singer, singer.id()).fee() + 1));";

    private static Sources inEditionTwo(Sources sources) {
        return sources.edit("public final class", "@KontorEdition(2) public final class");
    }

    private String check(Sources sources, String... options) {
        var arguments = Stream.concat(
                Stream.of("check", "--business", sources.jar(folder).toString(), "--url", operator.url()),
                Stream.of(options));
        var printed = kontor(arguments.toArray(String[]::new));
        return printed.exit() + "\n" + printed.out() + printed.err();
    }

    @Test
    void theCheckListsWhatWouldChangeAndASleepingRunKeepsItsEdition() throws Exception {
        var first = begin(Choir.then("""
                long fee = db.get($.Singer, singer.id()).fee();
                sleep(days(1));
                db.update($.Singer, singer.id(), $.Singer.fee.to((int) fee + 1));"""));
        assertThat(check(first, "--edition", "2"))
                .startsWith("0")
                .contains(
                        "KON-1753",
                        "Choir.greet:",
                        "SUBJECT_ORDER: it takes turns",
                        "NO_LOST_UPDATES: its write of Singer.fee (Choir.java:");
        assertThat(check(first, "--edition", "3")).startsWith("2").contains("expected 2");

        stage.deploy(inEditionTwo(first));
        var later = Choir.join(operator, "bob");

        for (var singer : Map.of("ada", run, "bob", later).entrySet()) {
            operator.wake(singer.getValue());
            Operator.await(
                    () -> operator.get("/runs/" + singer.getValue()),
                    found -> found.toString().contains("Singer/" + singer.getKey()));
            operator.awaitState(singer.getValue(), "sleeping");
            operator.write("PATCH", "/db/Singer/" + singer.getKey(), "{'fee':50}");
            operator.wake(singer.getValue());
        }
        operator.awaitState(run, "completed");
        assertThat(operator.awaitState(later, "refused").path("error").toString())
                .contains("KON-2420", "a write over HTTP");
        assertThat(operator.get("/db/Singer").findValuesAsText("fee")).containsExactly("4", "50");
    }

    @Test
    void aNewPrimitiveIsObjectedToIfARuleReadsItAndRefusedInEditionTwo() throws Exception {
        var first = begin(Choir.then(RAISE));
        var unread = first.edit("int fee", "int fee, int bonus");
        var read = unread.edit(".fee() + 1", ".bonus()");

        assertThat(check(unread)).startsWith("0");
        assertThat(check(read))
                .startsWith("1")
                .contains("DATA     Singer.bonus, 1 row: has no value, and reads as 0 in Choir.greet");
        assertThatThrownBy(() -> stage.deploy(inEditionTwo(unread)))
                .hasFieldOrPropertyWithValue("code", "KON-1119")
                .hasMessageContaining("@Default");

        stage.deploy(inEditionTwo(read).edit("int bonus", "@Default(\"7\") int bonus"));
        operator.finish(run);
        assertThat(operator.count("Singer", "{'fee':7}")).isOne();
    }

    @Test
    void aFieldThatBecomesSearchableNamesTheRebuildOnce() throws Exception {
        var searchable = begin(Choir.then("")).edit("@Unique String nick", "@Unique @Searchable String nick");

        assertThat(check(searchable)).startsWith("1").contains("Singer.nick, 1 row", "kontor rebuild Singer");
        stage.deploy(searchable);
        assertThat(check(searchable.edit("\"La\"", "\"Lu\""))).startsWith("0");
    }

    @Test
    void aRunWhoseEachHasThrownContinuesOnceItsRowsAreDone() throws Exception {
        begin(inEditionTwo(Choir.then("""
                each($.Singer, one -> step("pay", Retry.never(), key -> new java.io.FileInputStream("%s").close()));
                mail("Closed");""".formatted(folder.resolve("bank")))));
        operator.wake(run);
        var row =
                operator.awaitState(run, "failed").at("/error/detail").asText().replaceAll(".* in run (\\w+).*", "$1");

        operator.write("POST", "/runs/" + run + "/retry", "");
        operator.awaitState(run, "failed");
        Files.createFile(folder.resolve("bank"));
        operator.write("POST", "/runs/" + row + "/retry", "");
        operator.awaitState(row, "completed");
        operator.write("POST", "/runs/" + run + "/retry", "");

        operator.awaitState(run, "completed");
        awaitMails("Hello", "Closed");
    }
}

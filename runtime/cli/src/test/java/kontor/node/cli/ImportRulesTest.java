package kontor.node.cli;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunState;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A dry run foresees the outcomes and the rules of an import, and {@code --no-rules} starts none. */
@Tag("slow")
class ImportRulesTest {
    private static TestNode node;
    private static CommandRunner line;

    @TempDir
    private Path folder = Path.of("");

    @BeforeAll
    static void start(@TempDir Path build) {
        node = TestNode.start(Hotel.SOURCES.jar(build));
        line = new CommandRunner(node.url());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private JsonNode imported(String noun, String text, String... options) throws IOException {
        var file = Files.writeString(folder.resolve("guests.csv"), text);
        var all = new ArrayList<>(List.of("import", noun, file.toString(), "--json"));
        all.addAll(List.of(options));
        return line.call(all.toArray(String[]::new)).item();
    }

    /** Returns the number of runs by rule of the hotel, once all messages have their runs. */
    private static Map<String, Long> runs() {
        var store = node.store();
        Caller.await(() -> await(store.shards()).stream()
                .allMatch(shard ->
                        await(store.shard(shard, Instant.EPOCH)).pending().isEmpty()));
        Map<String, Long> runs = new TreeMap<>();
        String cursor = null;
        do {
            var page = await(store.runs(null, null, 1_000, cursor));
            page.items().stream()
                    .filter(run -> run.rule().startsWith("Hotel."))
                    .forEach(run -> runs.merge(run.rule(), 1L, Long::sum));
            cursor = page.cursor();
        } while (cursor != null);
        return runs;
    }

    /** Imports after a dry run, and checks that the two agree in everything. */
    private JsonNode agreed(String noun, String text, String... options) throws IOException {
        var before = runs();
        var withDryRun = new ArrayList<>(List.of(options));
        withDryRun.add("--dry-run");
        var dry = imported(noun, text, withDryRun.toArray(String[]::new));
        assertThat(runs()).as("after the dry run").isEqualTo(before);
        var real = imported(noun, text, options);
        for (var member : List.of("created", "changed", "unchanged", "refused", "refusals", "notes")) {
            assertThat(dry.get(member)).as(member).isNotNull().isEqualTo(real.get(member));
        }
        var started = runs();
        before.forEach((rule, count) -> started.merge(rule, -count, Long::sum));
        started.values().removeIf(count -> count == 0);
        assertThat(Json.text(dry.get("rules"))).isEqualTo(Json.text(Json.of(started)));
        return dry;
    }

    @Test
    void aDryRunCountsTheRunsThatTheImportThenStarts() throws IOException {
        var first = agreed("Guest", "id,wishes,nights\na-1,suite,3\na-2,,12\na-3,tea,9\na-4,,x\n");
        assertThat(first.get("rules").get("Hotel.welcome").asInt()).isEqualTo(3);
        assertThat(first.get("rules").get("Hotel.pamper").asInt()).isEqualTo(1);
        assertThat(first.get("rules").get("Hotel.regular").asInt()).isEqualTo(1);

        var second = agreed("Guest", "id,wishes,nights\na-1,suite,3\na-2,,13\na-3,tea,10\n");
        assertThat(second.get("rules").fieldNames())
                .toIterable()
                .containsOnly("Hotel.audit", "Hotel.changed", "Hotel.regular");
        assertThat(second.get("rules").get("Hotel.changed").asInt()).isEqualTo(2);

        var file =
                Files.writeString(folder.resolve("more.csv"), "id\na-5\na-6\n").toString();
        assertThat(line.call("import", "Guest", file, "--dry-run").out()).contains("Hotel.welcome: 2 runs");
        assertThat(line.call("import", "Guest", file, "--dry-run", "--no-rules").out())
                .contains("no rule would start");
    }

    @Test
    void withoutRulesRowsAreStoredAndSearchableAndNobodyHears() throws IOException {
        line.call("send", "Guest.expected", "{\"id\":\"b-1\"}");
        Caller.await(() -> waiting() == 1);

        var created =
                agreed("Guest", "id,email,wishes,nights\nb-1,b@x.de,suite,30\nb-2,,quiet garden,1\n", "--no-rules");
        var changed = agreed("Guest", "id,email,nights\nb-2,,11\nb-3,b@x.de,1\n", "--no-rules");
        var facts = agreed("Visit", "id,guest\nv-1,b-1\n", "--no-rules");

        assertThat(List.of(created, changed, facts))
                .allMatch(result -> result.get("rules").isEmpty());
        assertThat(changed.at("/refusals/0/reason").asText()).contains("taken by 'b-1'");
        assertThat(waiting()).isEqualTo(1);
        assertThat(line.call("history", "Guest", "b-2", "--json").items())
                .hasSize(2)
                .allMatch(event -> event.at("/cause/event").asText().startsWith("import/guests.csv/no-rules/"));
        Caller.await(() -> await(node.store().runs(RunState.COMPLETED, "Kontor.embed", 1_000, null)).items().stream()
                .anyMatch(run -> run.subject().equals("b-2")));
    }

    private static int waiting() {
        return await(node.store().runs(RunState.WAITING, "Hotel.expect", 10, null))
                .items()
                .size();
    }

    @Test
    void uniqueValuesHaveTheSameOutcomeWhateverTheOrderOfTheRows() throws IOException {
        agreed("Guest", "id,email\n" + rows(6, "c-%1$d,c%1$d@x.de\n"), "--no-rules");
        var between = rows(510, "d-%d,\n");
        var result = agreed(
                "Guest",
                "id,email\nc-0,c1@x.de\nc-3,c4@x.de\nc-4,c3@x.de\ne-1,C5@X.de\ne-2,twice@x.de\n" + between
                        + "c-1,c2@x.de\nc-2,free@x.de\ne-3,Twice@x.de\ne-4,c0@x.de\n",
                "--no-rules");
        // A chain of changes goes through; a swap, a stored value and a repeated one do not.
        assertThat(result.get("changed").asInt()).isEqualTo(3);
        assertThat(result.get("refusals").findValuesAsText("line")).containsExactlyInAnyOrder("3", "4", "5", "519");
    }

    private static String rows(int count, String form) {
        return IntStream.range(0, count).mapToObj(form::formatted).collect(Collectors.joining());
    }

    @Test
    void aRowThatIsTooLargeOrOfAForgottenPersonIsRefusedInBoth() throws IOException {
        agreed("Guest", "id,email\nf-1,f@x.de\n");
        assertThat(line.call("forget", "Guest", "f-1").exit()).isEqualTo(ExitCode.OK);
        var result = agreed("Guest", "id,email,wishes\nf-1,f@x.de,\nf-2,," + "x".repeat(300_000) + "\nf-3,,\n");
        assertThat(result.get("refusals").findValuesAsText("line")).containsExactly("2", "3");
    }
}

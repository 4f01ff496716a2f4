package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.node.access.Caller;

/** The queued runs of the business {@code Tills}, which the old and the new version take over from each other. */
final class Backlogs {
    private static final int TILLS = 8;
    private static final int IN_A_ROUND = 3;

    private final Path served;

    /** The runs of each sale's number, from 0, at all tills. */
    private final List<List<String>> sales = new ArrayList<>();

    Backlogs(Path folder) throws IOException {
        served = Files.createDirectories(folder.resolve("served"));
    }

    void pause(Caller node) {
        assertThat(node.post("/rules/Tills.note/pause", "").status()).isEqualTo(200);
    }

    /** Queues more runs behind the first of each till. */
    void grow(Caller node) {
        for (int i = 0; i < IN_A_ROUND; i++) {
            IntStream.range(0, TILLS).forEach(till -> send(node, "counted", till));
            sales.add(IntStream.range(0, TILLS)
                    .mapToObj(till -> send(node, "sold", till))
                    .toList());
        }
    }

    private String send(Caller node, String verb, int till) {
        var answer = node.post(
                "/events",
                "{'type':'Till.%s','data':{'till':'t%d','number':%d,'folder':'%s'}}"
                        .formatted(verb, till, sales.size(), served));
        assertThat(answer.status()).as(answer.text()).isEqualTo(202);
        return "/runs/" + answer.at("/runs/0/id");
    }

    /** Lets the second last sale begin, which the new version has queued. A node of the old one must not leave it stored as queued. */
    void serveSome(Caller upgraded) throws IOException {
        int begun = sales.size() - 2;
        serve(0, begun);
        for (var run : sales.get(begun)) {
            Caller.await(() -> !upgraded.get(run).json().path("steps").isEmpty());
            Caller.await(() -> upgraded.get(run).at("/phase").equals("executing"));
        }
        assertThat(sales.getLast()).map(run -> upgraded.get(run).at("/phase")).containsOnly("queued");
    }

    private void serve(int from, int until) throws IOException {
        for (int number = from; number < until; number++) {
            Files.writeString(served.resolve(Integer.toString(number)), "");
        }
    }

    /** Ends the pause and the backlog. Each run must have had its effect once, in the order of its till. */
    void finish(Caller upgraded) throws IOException {
        var last = sales.getLast().getFirst();
        Caller.await(() -> upgraded.get(last).at("/hold/reason").equals("turn"));
        assertThat("/runs/" + upgraded.get(last).at("/hold/behind"))
                .isEqualTo(sales.get(sales.size() - 2).getFirst());
        assertThat(upgraded.post("/rules/Tills.note/resume", "").status()).isEqualTo(200);
        serve(0, sales.size());
        var all =
                IntStream.range(0, sales.size()).mapToObj(Integer::toString).collect(Collectors.joining(",", "[", "]"));
        for (int till = 0; till < TILLS; till++) {
            var row = "/db/Till/t" + till;
            for (var list : List.of("/state/rung", "/state/noted")) {
                Caller.await(() -> upgraded.get(row).json().at(list).size() >= sales.size());
                assertThat(upgraded.get(row).json().at(list)).hasToString(all);
            }
        }
    }
}
